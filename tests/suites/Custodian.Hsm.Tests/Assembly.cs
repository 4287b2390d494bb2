// The tests run one after another: a module has one state per process, and SoftHSM reads its configuration when it is initialised.
[assembly: CollectionBehavior(DisableTestParallelization = true)]
