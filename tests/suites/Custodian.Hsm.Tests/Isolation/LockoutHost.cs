using Custodian.Hsm.Isolation.Host;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>
/// The real host. In the first process of a test, the module works. Then it answers three logins with CKR_GENERAL_ERROR, as some modules do
/// for a wrong PIN, and others while the HSM is away. Then it works again.
/// </summary>
internal static class LockoutHost
{
    /// <param name="marker">A file that the first process makes. Each login that fails makes it a byte longer.</param>
    internal static int Run(string marker)
    {
        if (!File.Exists(marker))
        {
            File.WriteAllText(marker, "");
            return HsmHost.Run();
        }
        if (new FileInfo(marker).Length == 3)
        {
            return HsmHost.Run();
        }
        var signals = HostProcess.Harden();
        var (input, output) = HostProcess.TakePipes();
        using var module = new InterceptedModule();
        module.FailEvery(function =>
        {
            if (function != Function.Login)
            {
                return null;
            }
            File.AppendAllText(marker, "x");
            return new ModuleFault(0x5);
        });
        var status = new HostLoop(input, output, Console.Error).Run();
        GC.KeepAlive(signals);
        return status;
    }
}
