namespace Custodian.Client.Access;

/// <summary>
/// Finds out whether a connection within this machine comes from a program of another user. Linux tells that in its list of connections.
/// Other systems do not.
/// </summary>
internal static class LoopbackOwnerCheck
{
    private const string Root = "0";

    private static readonly string[] s_connections = ["/proc/net/tcp", "/proc/net/tcp6"];

    /// <param name="port">The port of this machine that the program has connected to.</param>
    /// <param name="from">The port that the program has connected from.</param>
    /// <returns>False also if the system does not tell.</returns>
    internal static bool IsOfAnotherUser(int port, int from)
    {
        try
        {
            return OperatingSystem.IsLinux()
                && IsOfAnotherUser(File.ReadAllLines("/proc/self/status"), s_connections.SelectMany(File.ReadAllLines), port, from);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>See proc_pid_status(5) and proc_pid_net(5).</summary>
    /// <param name="status">Lines that tell the user of this process.</param>
    /// <param name="connections">Lines with the two ends of each connection, and the user of the first end.</param>
    /// <param name="port">See <see cref="IsOfAnotherUser(int, int)"/>.</param>
    /// <param name="from">See <see cref="IsOfAnotherUser(int, int)"/>.</param>
    internal static bool IsOfAnotherUser(IEnumerable<string> status, IEnumerable<string> connections, int port, int from)
    {
        string self = Fields(status.First(line => line.StartsWith("Uid:", StringComparison.Ordinal)))[2];

        // If this process is root, as with sudo or in a container, the person's browser belongs to another user: their own. A browser of root
        // can do everything anyway, and root connects for programs outside a virtual machine. Only ports are compared: a program can choose
        // the address that it comes from, and how it is written.
        return self != Root
            && connections
                .Select(Fields)
                .Any(ends => ends.Length > 7 && IsAt(ends[1], from) && IsAt(ends[2], port) && ends[7] != self && ends[7] != Root);
    }

    private static string[] Fields(string line) => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static bool IsAt(string end, int port) => end.EndsWith($":{port:X4}", StringComparison.Ordinal);
}
