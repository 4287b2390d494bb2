namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>Checks what the replicas of a region and their commands have written.</summary>
internal static class ReplicaLogs
{
    /// <summary>Parts of the warnings and errors that a replica logs while a database, a bucket or a witness is away.</summary>
    internal static IReadOnlyList<string> OfOutages { get; } =
    [
        WitnessedNodes.Uncosigned,
        "the database takes no heartbeat",
        "the database failed, Unavailable",
        "the outcome of a COMMIT is unknown",
        "a write to the database has hung",
        "waited too long for the HSM or the database",
        "the audit log has no new checkpoint: the database",
        "the audit log has no new checkpoint: the connection",
        "resealing pauses and is tried again",
        "could not be deleted",
        "contents:s3:endpoint",
    ];

    /// <summary>Parts of those that it logs if the database is older than it was.</summary>
    internal static IReadOnlyList<string> OfRollbacks { get; } =
    ["the database is older than it was", "this database is a copy", "the database failed, Tampered", "the database does not name"];

    /// <summary>Adds the warnings to the test's output. Fails the test for an unexpected one, and for a secret in any line.</summary>
    internal static void Check(IReadOnlyList<ReplicatedServer> servers, string[] secrets, string[] expected, ITestOutputHelper output)
    {
        Replica[] replicas = [.. servers.SelectMany(server => server.Replicas)];
        IEnumerable<string> all = replicas
            .SelectMany(replica => replica.Lines)
            .Concat(servers.SelectMany(server => server.Command.Outputs));
        string[] warnings =
        [
            .. replicas
                .SelectMany(replica => replica.Lines.Where(IsWarning).Select(line => Shorten(replica, line)))
                .Order(StringComparer.Ordinal),
        ];
        Array.ForEach(warnings, output.WriteLine);
        Fail("a secret of a connection was written", all.Where(line => ContainsAny(line, secrets)));
        Fail(
            "replicas logged what the test did not expect",
            warnings.Where(line => !ContainsAny(line, expected) && !BusyMachine.Explains(line))
        );
    }

    private static bool IsWarning(string line) =>
        line.Length > 0 && !line.Contains("\"LogLevel\":\"Information\"", StringComparison.Ordinal);

    private static string Shorten(Replica replica, string line) =>
        line.StartsWith('{') && JsonNode.Parse(line) is { } entry
            ? $"{entry["Timestamp"]} {replica}: {entry["Message"]} {entry["Exception"]?.ToString().Split('\n')[0]}"
            : $"{replica}: {line}";

    private static bool ContainsAny(string line, string[] parts) => parts.Any(part => line.Contains(part, StringComparison.Ordinal));

    private static void Fail(string problem, IEnumerable<string> lines)
    {
        if (string.Join('\n', lines) is { Length: > 0 } found)
        {
            AfterTheTestAttribute.Fail($"{problem}:\n{found}");
        }
    }
}
