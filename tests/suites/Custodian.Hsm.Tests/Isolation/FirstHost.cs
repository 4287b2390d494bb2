using Custodian.Hsm.Isolation.Host;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>
/// Runs a faulty host in the first process of a test only. Later processes find the marker and run a sound host, so that tests can see the
/// recovery.
/// </summary>
internal static class FirstHost
{
    /// <param name="marker">A file that only the first process does not find.</param>
    /// <param name="serve">Runs the faulty host, hardened like a sound one and with the same pipes.</param>
    /// <returns>The process's exit status.</returns>
    internal static int Run(string marker, Func<Stream, Stream, int> serve)
    {
        try
        {
            using var first = new FileStream(marker, FileMode.CreateNew);
        }
        catch (IOException)
        {
            return HsmHost.Run();
        }
        var signals = HostProcess.Harden();
        var (input, output) = HostProcess.TakePipes();
        var status = serve(input, output);
        GC.KeepAlive(signals);
        return status;
    }
}
