using System.ComponentModel;
using System.Diagnostics;
using Custodian.Server.Host;

namespace Custodian.Server.Operating;

/// <summary>Keeps <c>status</c> away from a frozen disk. A process that waits for one cannot end, and cannot even be killed.</summary>
internal static class FrozenDisk
{
    /// <summary>Comes before the command opens the database.</summary>
    /// <exception cref="OperatorException">The disk does not answer.</exception>
    internal static async Task RefuseAsync(ServerSettings server, ReadyAnswer serving, CancellationToken cancellation)
    {
        if (!server.Database.IsShared && (serving.HasHungCommit || await HangsAsync(server, cancellation)))
        {
            Terminal.Note($"serving: {serving.Text}");
            throw new OperatorException(
                $"the disk of {server.DataFolder} does not answer; check whether it is frozen or failing",
                ExitCode.NotReady
            );
        }
    }

    /// <summary>An idle server has not noticed yet. So another process sets the folder's time of access, and hangs in place of this one.</summary>
    private static async Task<bool> HangsAsync(ServerSettings server, CancellationToken cancellation)
    {
        try
        {
            // It must not inherit this command's output, because a script waits until that is closed.
            var start = new ProcessStartInfo("/bin/touch", ["-a", "-c", server.DataFolder])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };

            // The environment may have the HSM's PIN.
            start.Environment.Clear();
            using Process touch = Process.Start(start)!;
            await touch.WaitForExitAsync(cancellation).WaitAsync(server.Deadlines.Handshake, TimeProvider.System, cancellation);
            return false;
        }
        catch (Exception failure) when (failure is TimeoutException or Win32Exception)
        {
            return failure is TimeoutException;
        }
    }
}
