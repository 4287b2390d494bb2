// Like the node itself, the tests are built for Linux.
[assembly: System.Runtime.Versioning.SupportedOSPlatform("linux")]
