using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.Cli;

/// <summary>
/// On Linux, .NET reads all root certificates of the system in a process's first TLS handshake, also if the connection trusts none of them.
/// With OpenSSL 3.0, that takes longer than Argon2id. Another processor can do it while the command gets ready.
/// </summary>
internal static class SystemRoots
{
    private static int s_isStarted;

    /// <summary>Begins to read them. The process waits for that before it ends, so OpenSSL is not at work then.</summary>
    internal static void ReadAhead()
    {
        if (OperatingSystem.IsLinux() && Interlocked.Exchange(ref s_isStarted, 1) == 0)
        {
            new Thread(Read) { Name = "system roots" }.Start();
        }
    }

    private static void Read()
    {
        try
        {
            using X509Store roots = new(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
            _ = roots.Certificates;
        }
        catch (Exception error) when (error is CryptographicException or IOException or UnauthorizedAccessException)
        {
            // The handshake reads them again, and reports the failure.
        }
    }
}
