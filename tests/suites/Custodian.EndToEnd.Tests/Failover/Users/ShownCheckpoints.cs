using System.Collections.Concurrent;
using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.Protocol.Log;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>Collects the checkpoints that the replicas of one server show, and those that its witnesses have cosigned.</summary>
internal sealed class ShownCheckpoints : IAsyncDisposable
{
    private readonly Region _region;
    private readonly ReplicatedServer _server;
    private readonly ConcurrentDictionary<string, Checkpoint> _seen = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _watching;

    internal ShownCheckpoints(Region region, ReplicatedServer server)
    {
        (_region, _server) = (region, server);
        _watching = Task.WhenAll(server.Replicas.Select(WatchAsync));
    }

    internal int Count => _seen.Count;

    /// <summary>Waits until both replicas show the log as far as it goes now, and the witnesses hold it.</summary>
    internal async Task UntilWitnessedAsync()
    {
        long size = await _region.Database.Primary.UntilAsync<long>($"SELECT count(*) FROM {_server.Schema}.{_server.LogTable}");
        await WitnessedNodes.UntilAsync(
            async () => (await Task.WhenAll(_server.Replicas.Select(AskAsync))).Concat(ReadCosigned()).All(one => one?.Size >= size),
            () => $"the {size} entries of {_server.Id} are not shown by each replica and witness"
        );
    }

    /// <summary>
    /// Finds the checkpoints that are not the beginning of the log in the database. A witness only takes a checkpoint that continues its
    /// former one, or else keeps the proof of a fork.
    /// </summary>
    internal async Task<List<Finding>> CheckAsync()
    {
        _ = ReadCosigned();
        Checkpoint[] seen = [.. _seen.Values];
        PostgresServer primary = _region.Database.Primary;
        List<byte[]> entries = await primary.ReadAsync<byte[]>($"SELECT entry FROM {_server.Schema}.{_server.LogTable} ORDER BY id");
        List<byte[][]> levels =
        [
            [.. entries.Select(entry => LogTree.Leaf(entry))],
        ];
        while (levels[^1].Length > 1)
        {
            levels.Add([.. levels[^1].Chunk(2).Where(pair => pair.Length == 2).Select(pair => LogTree.Node(pair[0], pair[1]))]);
        }

        string forks = "SELECT origin FROM log_forks";
        IEnumerable<string> proven = _region
            .Witnesses.Select(witness => Read(witness, forks))
            .OfType<string>()
            .Concat(await primary.ReadAsync<string>($"SELECT origin FROM {_region.Node.Schema}.log_forks"));
        return
        [
            .. seen.Where(one => one.Size > entries.Count || !one.Root.Span.SequenceEqual(LogTree.Root(one.Size, (l, i) => levels[l][i])))
                .Select(one => new Finding(Breach.Fork, $"{one.Origin} does not begin with its checkpoint of size {one.Size}")),
            .. proven.Select(origin => new Finding(Breach.Fork, $"a witness has the proof of a fork of {origin}")),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watching;
        _stop.Dispose();
    }

    private static string? Read(NodeProcess witness, string sql)
    {
        using SqliteConnection connection = Database.Open(witness.DatabaseFile);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        return (string?)command.ExecuteScalar();
    }

    private List<Checkpoint?> ReadCosigned() =>
        [.. _region.Witnesses.Select(witness => Keep(Read(witness, $"SELECT note FROM witnessed_logs WHERE node_id = '{_server.Id}'")))];

    /// <summary>A checkpoint stays for about a second, so this sees nearly each one.</summary>
    private async Task WatchAsync(Replica replica)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200), TimeProvider.System);
        while (!_stop.IsCancellationRequested && await timer.WaitForNextTickAsync())
        {
            await AskAsync(replica);
        }
    }

    private async Task<Checkpoint?> AskAsync(Replica replica)
    {
        try
        {
            return Keep(await WitnessedNodes.Http.GetStringAsync(new Uri($"{replica.Address}/log/checkpoint"), _stop.Token));
        }
        catch (Exception away) when (away is HttpRequestException or OperationCanceledException)
        {
            return null;
        }
    }

    private Checkpoint? Keep(string? text)
    {
        if (text is null)
        {
            return null;
        }

        Assert.True(SignedNote.TryParse(Encoding.UTF8.GetBytes(text), out SignedNote? note), text);
        Assert.True(Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint), text);
        return _seen[note.Text] = checkpoint;
    }
}
