using System.Globalization;
using System.Net;
using System.Runtime.InteropServices;
using Npgsql;

namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>One PostgreSQL server, a primary or a standby.</summary>
/// <param name="primary">Returns the primary. A server without data becomes its standby, unless it is the primary itself.</param>
internal sealed class PostgresServer(string name, string folder, Func<PostgresServer> primary) : ScriptedServer(name, folder)
{
    private const int RemoveSegment = 0;

    /// <summary>A killed process loses nothing that it has written, so the servers need not wait for the disk.</summary>
    private static readonly string[] Settings =
    [
        "synchronous_standby_names = 'ANY 1 (*)'",
        "wal_keep_size = 1GB",
        "wal_retrieve_retry_interval = 200ms",
        "shared_buffers = 16MB",
        "fsync = off",
    ];

    internal IPEndPoint EndPoint { get; } = NodeProcess.FreeAddress(IPAddress.Loopback);

    /// <summary>How PostgreSQL's own programs reach it.</summary>
    internal string ConnectionInfo => $"host={Folder} port={EndPoint.Port} user=postgres";

    protected override string[] Arguments =>
        primary() == this ? ["postgres", Folder, .. Settings] : ["standby", Folder, primary().Folder, Name];

    /// <summary>Opens a session of the superuser.</summary>
    internal async Task<NpgsqlConnection> ConnectAsync()
    {
        int limit = (int)Patience.Limit.TotalSeconds;
        var connection = new NpgsqlConnection(
            $"Host={Folder};Port={EndPoint.Port};Username=postgres;Database=custodian;Pooling=false;Timeout={limit};Command Timeout={limit}"
        );
        await connection.OpenAsync();
        return connection;
    }

    /// <summary>Runs SQL in a session of its own, and returns the first column.</summary>
    internal async Task<List<T>> ReadAsync<T>(string sql)
    {
        await using NpgsqlConnection connection = await ConnectAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await using NpgsqlDataReader rows = await command.ExecuteReaderAsync();
        List<T> values = [];
        while (await rows.ReadAsync())
        {
            values.Add(rows.GetFieldValue<T>(0));
        }

        return values;
    }

    /// <summary>Waits until a query has a row, and returns its first value.</summary>
    internal async Task<T> UntilAsync<T>(string sql)
    {
        List<T> found = [];
        await WitnessedNodes.UntilAsync(async () => (found = await ReadAsync<T>(sql)).Count > 0, () => $"{Name} has no row for: {sql}");
        return found[0];
    }

    /// <summary>Tells this standby from which server it gets the log; null for none.</summary>
    internal async Task FollowAsync(PostgresServer? source)
    {
        string connection = source is null ? "" : $"{source.ConnectionInfo} application_name={Name}";
        await ReadAsync<bool>($"ALTER SYSTEM SET primary_conninfo = '{connection}'");
        await ReadAsync<bool>("SELECT pg_reload_conf()");
    }

    /// <summary>Kills it, and deletes its data.</summary>
    internal async Task ClearAsync()
    {
        await KillAsync();
        Directory.Delete(this["data"], recursive: true);
    }

    protected override ChildProcess Launch()
    {
        Directory.CreateDirectory(Folder);
        File.WriteAllText(this["port"], $"{EndPoint.Port}");
        return base.Launch();
    }

    protected override async Task EndAsync()
    {
        await base.EndAsync();

        // The server's System V memory would outlive the test. The seventh line of this file has its key and its id.
        string file = this["data/postmaster.pid"];
        if (
            File.Exists(file)
            && File.ReadLines(file).ElementAtOrDefault(6)?.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, var id]
        )
        {
            _ = ControlSegment(int.Parse(id, CultureInfo.InvariantCulture), RemoveSegment, 0);
            File.Delete(file);
        }
    }

    [DllImport("libc", EntryPoint = "shmctl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ControlSegment(int id, int command, nint buffer);
}
