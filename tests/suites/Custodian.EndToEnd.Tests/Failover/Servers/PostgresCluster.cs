namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>A PostgreSQL primary with its standbys, and the steps of their operator. A commit waits for any one standby.</summary>
internal sealed class PostgresCluster : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();

    /// <summary>The servers whose data does not fit the primary's. They must not run again before they get a new copy.</summary>
    private readonly HashSet<PostgresServer> _outdated = [];

    internal PostgresCluster(int standbys)
    {
        // Under root, the servers run as another user.
        File.SetUnixFileMode(_folder.Path, File.GetUnixFileMode(_folder.Path) | UnixFileMode.OtherExecute);
        Servers = [.. Enumerable.Range(1, standbys + 1).Select(n => new PostgresServer($"postgres{n}", _folder[$"{n}"], () => Primary!))];
        Primary = Servers[0];
    }

    internal IReadOnlyList<PostgresServer> Servers { get; }

    internal PostgresServer Primary { get; private set; }

    internal IReadOnlyList<PostgresServer> Standbys => [.. Servers.Where(server => server != Primary)];

    /// <summary>Starts or continues all servers, a former primary as a new standby. Waits until each standby has caught up.</summary>
    internal async Task RepairAsync()
    {
        await Primary.RepairAsync();
        await Task.WhenAll(_outdated.Select(server => server.ClearAsync()));
        _outdated.Clear();
        await Task.WhenAll(Standbys.Select(standby => standby.RepairAsync()));
        string written = await Primary.UntilAsync<string>("SELECT pg_current_wal_flush_lsn()::text");
        await Primary.UntilAsync<int>(
            $"SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn >= '{written}' HAVING count(*) = {Standbys.Count}"
        );
    }

    /// <summary>
    /// Stops the primary for good, and asks every standby how much of the log it has. A frozen primary stays frozen, like a machine that
    /// has left the network: it closes no connection.
    /// </summary>
    /// <returns>The standbys, from the one that has the most to the one that has the least.</returns>
    internal async Task<PostgresServer[]> StopAndCompareAsync()
    {
        if (!Primary.IsFrozen)
        {
            await Primary.KillAsync();
        }

        _outdated.Add(Primary);
        decimal[] received = await Task.WhenAll(Standbys.Select(DetachAsync));
        return [.. Standbys.Zip(received).OrderByDescending(standby => standby.Second).Select(standby => standby.First)];
    }

    /// <summary>Makes a standby the primary, after <see cref="StopAndCompareAsync"/>. The other standbys follow it.</summary>
    internal async Task PromoteAsync(PostgresServer standby)
    {
        Assert.Equal([true], await standby.ReadAsync<bool>($"SELECT pg_promote(true, {(int)Patience.Limit.TotalSeconds})"));
        Primary = standby;
        await Task.WhenAll(Standbys.Except(_outdated).Select(other => other.FollowAsync(standby)));
    }

    /// <summary>Gives up the data of a standby. It gets a new copy with the next <see cref="RepairAsync"/>.</summary>
    internal Task DiscardAsync(PostgresServer standby)
    {
        _outdated.Add(standby);
        return standby.KillAsync();
    }

    /// <summary>Takes a base backup of the primary, and returns its folder.</summary>
    internal async Task<string> BackUpAsync()
    {
        string backup = _folder[$"backup-{Guid.NewGuid():n}"];
        Expect.Success(
            await ChildProcess.RunAsync("pg_basebackup", ["-d", Primary.ConnectionInfo, "-D", backup, "-c", "fast", "--no-sync"])
        );
        Expect.Success(await ChildProcess.RunAsync("chown", ["-R", "--reference", Primary.Folder, backup]));
        return backup;
    }

    /// <summary>Replaces the data of all servers with a base backup. Nothing tells the replicas of it.</summary>
    internal async Task PutBackAsync(string backup)
    {
        await Primary.ClearAsync();
        await Task.WhenAll(Standbys.Select(DiscardAsync));
        Directory.Move(backup, Primary["data"]);
        await RepairAsync();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (PostgresServer server in Servers)
        {
            await server.DisposeAsync();
        }

        _folder.Dispose();
    }

    /// <summary>Ends the stream to a standby, and returns the position up to which it has the log.</summary>
    /// <remarks>
    /// After a start, a standby reports no received position until it has replayed its own files. Then it reports the start of the last
    /// file, although it has more. So the replayed position counts, too.
    /// </remarks>
    private static async Task<decimal> DetachAsync(PostgresServer standby)
    {
        await standby.RepairAsync();
        await standby.UntilAsync<int>("SELECT 1 WHERE pg_last_wal_receive_lsn() IS NOT NULL");
        await standby.FollowAsync(null);
        return await standby.UntilAsync<decimal>(
            """
            SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'
            WHERE NOT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')
            """
        );
    }
}
