// The tests run one after another: a module has one state per process, and SoftHSM reads its configuration when it is initialised.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: System.Runtime.Versioning.SupportedOSPlatform("linux")]
