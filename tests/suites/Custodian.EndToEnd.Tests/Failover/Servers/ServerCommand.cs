using System.Collections.Concurrent;

namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary><c>custodian</c> or <c>custodian-vault</c> with one configuration.</summary>
internal sealed class ServerCommand(string program, string configFile, IReadOnlyDictionary<string, string>? environment = null)
{
    /// <summary>The output of each command that has run to its end.</summary>
    internal ConcurrentQueue<string> Outputs { get; } = [];

    internal ChildProcess Start(params string[] command) => ChildProcess.Start(program, [.. command, "--config", configFile], environment);

    internal async Task<ProcessOutcome> RunAsync(params string[] command)
    {
        await using ChildProcess process = Start(command);
        ProcessOutcome outcome = await process.WaitAsync();
        Outputs.Enqueue(outcome.All);
        return outcome;
    }
}
