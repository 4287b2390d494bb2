using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Custodian.Platform.Connecting;
using Npgsql;

namespace Custodian.Server.Data.Postgres;

/// <summary>Connects to the host that is the primary now, and sets the session up.</summary>
internal static class PrimarySearch
{
    /// <summary>The time in microseconds since 1970.</summary>
    internal const string Now = "(extract(epoch FROM clock_timestamp()) * 1000000)::bigint";

    /// <summary>Such hosts are asked first, so that a dead one does not delay each new connection.</summary>
    private static readonly ConcurrentDictionary<PostgresHost, bool> WasPrimary = new();

    /// <exception cref="StorageException">No host is the primary and takes the connection. The message has the reason of each.</exception>
    internal static (NpgsqlDataSource Source, NpgsqlConnection Connection) Connect(
        PostgresSettings settings,
        TimeSpan lockWait,
        out PostgresHost primary
    )
    {
        string? password = ReadPassword(settings);
        List<string> reasons = [];
        foreach (PostgresHost host in settings.Hosts.OrderByDescending(WasPrimary.GetValueOrDefault))
        {
            (NpgsqlDataSource? source, NpgsqlConnection? connection) = (null, null);
            try
            {
                source = SourceOf(settings, host, password);
                connection = source.CreateConnection();
                connection.Open();
                if (TrySetUp(connection, settings, lockWait))
                {
                    (primary, WasPrimary[host]) = (host, true);
                    return (source, connection);
                }

                reasons.Add($"{host} is a standby; the primary must run, and {PostgresSettings.Section}:hosts must name it");
            }
            catch (Exception failure)
            {
                reasons.Add($"{host} {PostgresFaults.WhyRefused(failure)}");
            }

            WasPrimary[host] = false;
            connection?.Dispose();
            source?.Dispose();
        }

        string what = $"the database {settings.Name} cannot be reached: {string.Join(". ", reasons)}";
        throw PostgresFaults.Found(StorageFault.Unavailable, what, isCutOff: true);
    }

    /// <summary>Whether a later search has given up this host, and has found another primary.</summary>
    internal static bool IsReplaced(PostgresHost host, PostgresSettings settings) =>
        !WasPrimary.GetValueOrDefault(host) && settings.Hosts.Any(WasPrimary.GetValueOrDefault);

    /// <summary>Npgsql takes whole seconds.</summary>
    internal static int SecondsOf(TimeSpan wait) => (int)Math.Ceiling(wait.TotalSeconds);

    private static string? ReadPassword(PostgresSettings settings)
    {
        try
        {
            return settings.Password?.Read();
        }
        catch (OperatorException unreadable)
        {
            throw PostgresFaults.Found(StorageFault.Unavailable, unreadable.Message, isCutOff: true);
        }
    }

    private static NpgsqlDataSource SourceOf(PostgresSettings settings, PostgresHost host, string? password)
    {
        var builder = new NpgsqlSlimDataSourceBuilder()
            .EnableTransportSecurity()
            .ConfigureTypeLoading(types => types.EnableTypeLoading(false));
        NpgsqlConnectionStringBuilder to = builder.ConnectionStringBuilder;
        (to.Host, to.Port, to.Database, to.Username, to.Password) = (host.Host, host.Port, settings.Database, settings.User, password);
        (to.SslMode, to.GssEncryptionMode) = (host.IsSocket ? SslMode.Disable : SslMode.VerifyFull, GssEncryptionMode.Disable);
        (to.RootCertificate, to.SslCertificate, to.SslKey) = (settings.CaFile, settings.CertificateFile, settings.KeyFile);
        (to.ApplicationName, to.Pooling, to.Enlist) = ("custodian", false, false);
        (to.MaxAutoPrepare, to.AutoPrepareMinUsages) = (256, 1);
        (to.Timeout, to.CommandTimeout, to.CancellationTimeout) = (SecondsOf(settings.ConnectWait), SecondsOf(settings.CommitWait), -1);

        // A whole batch of calls leaves in one piece.
        (to.WriteBufferSize, to.ReadBufferSize) = (128 * 1024, 64 * 1024);

        if (!host.IsSocket)
        {
            // A machine that is gone sends no reset.
            (to.TcpKeepAlive, to.TcpKeepAliveTime, to.TcpKeepAliveInterval) = (true, 1, 1);
        }

        if (!host.IsSocket && host.Host != "localhost" && Uri.CheckHostName(host.Host) == UriHostNameType.Dns)
        {
            to.Host = FindAddress(host, settings.ConnectWait).ToString();
            builder.UseSslClientAuthenticationOptionsCallback(tls => tls.TargetHost = host.Host);
        }

        return builder.Build();
    }

    /// <summary>Npgsql accepts no ready connection, and counts the lookup in its timeout. So it gets an address that has just answered.</summary>
    private static IPAddress FindAddress(PostgresHost host, TimeSpan wait)
    {
        var traffic = new Traffic();
        using var guard = new StallGuard(wait, TimeProvider.System, CancellationToken.None);
        guard.Watch(traffic, budget: 0);
        try
        {
            using Stream probe = DirectConnection
                .OpenAsync(host.Host, host.Port, DeviceNetwork.OfProcess, traffic, guard.Token)
                .GetAwaiter()
                .GetResult();
            return ((IPEndPoint)((NetworkStream)probe).Socket.RemoteEndPoint!).Address;
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException("no address answered in time");
        }
    }

    /// <summary>Returns false for a standby.</summary>
    private static bool TrySetUp(NpgsqlConnection connection, PostgresSettings settings, TimeSpan lockWait)
    {
        // The role's own settings must not weaken a commit, hide its warning or cancel it. Only BeginWrite may write. The planner walks
        // indexes as SQLite does: a plan that was made for an empty table stays in use while the table grows.
        string setUp = $"""
            SELECT pg_is_in_recovery(), {Now}, (SELECT count(set_config(name, value, false)) FROM (VALUES
              ('search_path', $1), ('lock_timeout', $2), ('idle_in_transaction_session_timeout', $3), ('statement_timeout', '0'),
              ('synchronous_commit', CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END),
              ('client_min_messages', 'warning'), ('default_transaction_read_only', 'on'),
              ('enable_seqscan', 'off'), ('enable_bitmapscan', 'off'), ('enable_hashjoin', 'off'), ('enable_mergejoin', 'off'),
              ('plan_cache_mode', 'force_generic_plan'), ('jit', 'off'), ('max_parallel_workers_per_gather', '0'),
              ('tcp_keepalives_idle', '5'), ('tcp_keepalives_interval', '1'), ('tcp_keepalives_count', '5')
            ) AS wanted (name, value))
            """;
        using var command = new NpgsqlCommand(setUp, connection);
        foreach (string value in (string[])[$"\"{settings.Schema}\"", MillisecondsOf(lockWait), MillisecondsOf(settings.IdleWrite)])
        {
            command.Parameters.Add(new NpgsqlParameter<string> { TypedValue = value });
        }

        using NpgsqlDataReader found = command.ExecuteReader();
        if (!found.Read() || found.GetBoolean(0))
        {
            return false;
        }

        settings.Clock.SetFirst(found.GetInt64(1));
        return true;
    }

    private static string MillisecondsOf(TimeSpan time) => FormattableString.Invariant($"{(long)time.TotalMilliseconds}");
}
