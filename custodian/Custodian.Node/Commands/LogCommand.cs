using Custodian.Node.Keys;
using Custodian.Node.Log;
using Custodian.Server.Log;
using Custodian.Server.Restore;

namespace Custodian.Node.Commands;

/// <summary><c>custodian log keys|checkpoint|forks|registration</c>: what others need to check the node's audit log.</summary>
internal static class LogCommand
{
    private sealed record Signed(string Origin, long Size, string Note);

    internal static Command Build()
    {
        var command = new Command(
            "log",
            "Prints what others need to check this node's audit log: its public keys, and its newest checkpoint. Also prints evidence against "
                + "other nodes' logs."
        );
        command.Subcommands.Add(BuildKeys());
        command.Subcommands.Add(BuildCheckpoint());
        command.Subcommands.Add(BuildForks());
        command.Subcommands.Add(BuildRegistration());
        return command;
    }

    private static Command BuildKeys()
    {
        var common = new CommonOptions();
        return common.BuildOpen(
            "keys",
            "Prints the public keys that verify the checkpoints of this node's audit log. Give them to the other operators and to auditors. "
                + "With --json it prints an entry for log-keys.json.",
            [],
            (parsed, runtime, cancellation) => PrintKeysAsync(runtime, parsed.GetValue(common.Json), cancellation)
        );
    }

    private static Command BuildCheckpoint()
    {
        var common = new CommonOptions();
        return common.BuildOpen(
            "checkpoint",
            "Prints the newest signed checkpoint of this node's audit log. Keep it outside the node: a later log must contain it. "
                + "Exit status 3 if there is none yet; a serving node signs one within a second.",
            [],
            (parsed, runtime, cancellation) => PrintCheckpointAsync(runtime, parsed.GetValue(common.Json), cancellation)
        );
    }

    private static Command BuildForks()
    {
        var common = new CommonOptions();
        return common.BuildOpen(
            "forks",
            "Prints the evidence that this node has found as a witness: pairs of checkpoints that another node signed for the same length of its "
                + "audit log, but for different entries. That node was restored without a word, or it shows different logs to different people.",
            [],
            (parsed, runtime, cancellation) => PrintForksAsync(runtime, parsed.GetValue(common.Json), cancellation)
        );
    }

    private static Command BuildRegistration()
    {
        var common = new CommonOptions();
        return common.BuildOpen("registration", LogRegistration.Help, [], (parsed, runtime, cancellation) =>
            PrintRegistrationAsync(runtime, parsed.GetValue(common.Json), cancellation)
        );
    }

    private static async Task<int> PrintRegistrationAsync(NodeRuntime runtime, bool json, CancellationToken cancellation)
    {
        var origin = new LogOrigin(
            runtime.Configuration.NodeId,
            await runtime.Store.Database.ReadAsync(sql => runtime.Store.Log.ReadEpoch(sql), cancellation)
        );
        var registration = LogRegistration.Of(runtime.Store.Signing.LogKey, origin, runtime.Configuration.Witnesses);
        Terminal.Print(json, registration, registration.Write);
        return ExitCode.Done;
    }

    private static async Task<int> PrintForksAsync(NodeRuntime runtime, bool json, CancellationToken cancellation)
    {
        List<LogFork> forks = await runtime.Store.Database.ReadAsync(WitnessTables.ReadForks, cancellation);
        var found = forks.Select(fork => new
        {
            NodeId = fork.Node.Value,
            FoundAt = Restoration.FormatTime(fork.FoundMs),
            fork.One,
            fork.Other,
        });
        Terminal.Print(json, found, text =>
        {
            text.WriteLine($"{forks.Count} forks of other nodes' logs");
            foreach (LogFork fork in forks)
            {
                text.WriteLine($"\n{fork.Node}, found at {Restoration.FormatTime(fork.FoundMs)}\n\n{fork.One}\n{fork.Other}");
            }
        });
        return ExitCode.Done;
    }

    /// <exception cref="OperatorException">The database lists no keys.</exception>
    internal static async Task<string[]> ReadKeysAsync(NodeRuntime runtime, CancellationToken cancellation) =>
        await runtime.Store.ReadKeyListAsync(cancellation) is { } list
            ? [.. LogKeys.Of(runtime.Store, list).Select(key => key.ToString())]
            : throw new OperatorException(KeyStatus.NoList);

    /// <inheritdoc cref="Deployment.CompareKeys" path="/summary"/>
    internal static async Task<string?> CompareKeysAsync(NodeRuntime runtime, CancellationToken cancellation) =>
        runtime.Configuration.Deployment is { } deployment && await runtime.Store.ReadKeyListAsync(cancellation) is { } list
            ? deployment.CompareKeys(runtime.Configuration.Name, [.. LogKeys.Of(runtime.Store, list).Select(key => key.ToString())])
            : null;

    private static async Task<int> PrintKeysAsync(NodeRuntime runtime, bool json, CancellationToken cancellation)
    {
        string[] keys = await ReadKeysAsync(runtime, cancellation);
        var byNode = new Dictionary<string, string[]> { [runtime.Configuration.NodeId.Value] = keys };
        Terminal.Print(json, byNode, text => Array.ForEach(keys, text.WriteLine));
        return ExitCode.Done;
    }

    private static async Task<int> PrintCheckpointAsync(NodeRuntime runtime, bool json, CancellationToken cancellation)
    {
        // A read of a shared database may show a checkpoint that a failover takes back. Its holder would then see a fork.
        Database database = runtime.Store.Database;
        string? note = await (
            database.Options.IsShared
                ? database.WriteApartAsync(runtime.Store.Log.ReadCheckpoint, cancellation)
                : database.ReadAsync(runtime.Store.Log.ReadCheckpoint, cancellation)
        );
        if (
            note is null
            || !SignedNote.TryParse(System.Text.Encoding.UTF8.GetBytes(note), out SignedNote? signed)
            || !Checkpoint.TryParse(signed.Text, out Checkpoint? checkpoint)
        )
        {
            throw new OperatorException("this node has signed no checkpoint yet; start it with 'custodian serve'", ExitCode.NotFound);
        }

        Terminal.Print(json, new Signed(checkpoint.Origin, checkpoint.Size, note), text => text.Write(note));
        return ExitCode.Done;
    }
}
