// The tests run one after another: a PKCS#11 module has one state per process, and SoftHSM reads its configuration when it is initialised.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: Custodian.Node.Tests.LeftWarnings]

// Like the node itself, the tests are built for Linux.
[assembly: System.Runtime.Versioning.SupportedOSPlatform("linux")]
