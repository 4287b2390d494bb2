namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Reads the state of the threads of another process.</summary>
internal static class Threads
{
    /// <summary>Waits until SIGSTOP has reached every thread. Until one thread takes the signal, the others go on running.</summary>
    internal static void WaitUntilStopped(int processId) =>
        Assert.True(
            SpinWait.SpinUntil(() => FieldOfEach(processId, "State").All(state => state[0] is 'T' or 't' or 'Z' or 'X'), Patience.Limit),
            $"process {processId} does not stop"
        );

    /// <summary>One field of the status of each thread. Threads that have ended are left out.</summary>
    internal static IEnumerable<string> FieldOfEach(int processId, string field) =>
        UnlessEnded(() => Directory.GetDirectories($"/proc/{processId}/task"))
            .SelectMany(thread => UnlessEnded(() => File.ReadAllLines($"{thread}/status")))
            .Select(line => line.Split(":\t"))
            .Where(parts => parts[0] == field)
            .Select(parts => parts[1]);

    private static string[] UnlessEnded(Func<string[]> read)
    {
        try
        {
            return read();
        }
        catch (IOException)
        {
            return [];
        }
    }
}
