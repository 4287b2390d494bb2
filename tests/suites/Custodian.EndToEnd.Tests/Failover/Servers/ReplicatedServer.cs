namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>A node or a vault: two replicas behind a balancer.</summary>
internal sealed class ReplicatedServer
{
    /// <summary>A part of the answer of <c>/readyz</c> while the operator must accept a loss.</summary>
    internal const string AwaitsOperator = "not accepted yet";

    /// <param name="kind">"node" or "vault".</param>
    /// <param name="folder">The folder for the local files of replicas and balancer.</param>
    internal ReplicatedServer(string kind, string folder, ServerCommand command)
    {
        Command = command;
        Replicas = [.. "ab".Select(letter => new Replica($"{kind} {letter}", command, Path.Combine(folder, $"replica-{letter}")))];
        Balancer = new Balancer($"{kind}'s balancer", Path.Combine(folder, "balancer"), Replicas.Select(replica => replica.EndPoint));
    }

    /// <summary>Its <c>node_id</c> or <c>vault_id</c>.</summary>
    internal required string Id { get; init; }

    /// <summary>The schema of its tables.</summary>
    internal required string Schema { get; init; }

    /// <summary>The table with the entries of its log.</summary>
    internal required string LogTable { get; init; }

    /// <summary>The scope that its tokens need.</summary>
    internal required string Scope { get; init; }

    internal ServerCommand Command { get; }

    internal IReadOnlyList<Replica> Replicas { get; }

    internal Balancer Balancer { get; }

    internal IEnumerable<Machine> Machines => [.. Replicas, Balancer];

    /// <summary>Waits until <c>/readyz</c> of each replica contains a text.</summary>
    internal Task UntilSaysAsync(string text) =>
        Task.WhenAll(Replicas.Select(replica => WitnessedNodes.UntilSaysAsync(replica.Address, text)));

    /// <summary>Accepts what the database has lost, as the operator does, and waits until the replicas are ready.</summary>
    internal async Task AcceptAsync()
    {
        string words = Expect.ExitCode(2, await Command.RunAsync("restore", "--accept", "yes")).WordsToAccept;
        Expect.Success(await Command.RunAsync("restore", "--accept", words));
        await UntilSaysAsync("ready\n");
    }
}
