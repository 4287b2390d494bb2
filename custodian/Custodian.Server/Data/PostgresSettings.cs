using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Custodian.Server.Settings;

namespace Custodian.Server.Data;

/// <summary>A server of PostgreSQL: a name, an address, or the folder of a Unix socket.</summary>
internal sealed partial record PostgresHost(string Host, int Port)
{
    internal bool IsSocket => Host.StartsWith('/');

    /// <summary>Reads <c>host</c>, <c>host:port</c> or <c>[address]:port</c>; a folder may have colons. Null for any other text.</summary>
    internal static PostgresHost? Parse(string text) =>
        Form().Match(text) is { Success: true } match
        && (match.Groups["port"] is { Success: true } digits ? int.Parse(digits.Value, CultureInfo.InvariantCulture) : 5432) is var port
        && port is >= 1 and <= ushort.MaxValue
            ? new PostgresHost(match.Groups["host"].Value, port)
            : null;

    public override string ToString() => Host.Contains(':') && !IsSocket ? $"[{Host}]:{Port}" : $"{Host}:{Port}";

    [GeneratedRegex(@"\A(?:\[(?<host>[0-9A-Fa-f:.]+)\]|(?<host>[A-Za-z0-9_.-]+|/[^,\p{Cc}]*?))(?::(?<port>[0-9]{1,5}))?\z")]
    private static partial Regex Form();
}

/// <summary>Where the replicas of a server share their database: the settings <c>database:postgres:*</c>.</summary>
internal sealed partial record PostgresSettings
{
    internal const string Section = "database:postgres";
    internal const string AcceptLossAtCrash = $"{Section}:accept_loss_at_crash";
    internal const string AcceptLossAtFailover = $"{Section}:accept_loss_at_failover";

    /// <summary>The primary and its standbys, in any order. The driver finds the primary.</summary>
    internal required ImmutableArray<PostgresHost> Hosts { get; init; }

    internal required string Database { get; init; }

    internal required string User { get; init; }

    /// <summary>The schema with this server's tables, and nothing else.</summary>
    internal required string Schema { get; init; }

    /// <summary>Each new connection reads it again.</summary>
    internal SecretFile? Password { get; init; }

    internal string? CertificateFile { get; init; }

    internal string? KeyFile { get; init; }

    /// <summary>Who signs the servers' certificates; null for the system's authorities.</summary>
    internal string? CaFile { get; init; }

    /// <summary>PostgreSQL ends a write transaction that is idle for this long, so that a replica that hangs blocks nobody. Zero for never.</summary>
    internal TimeSpan IdleWrite { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a commit, or a call's statement, may take.</summary>
    internal TimeSpan CommitWait { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a lease, and a replica's row, last after they were renewed.</summary>
    internal TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long connecting to one host may take. The settings make it a quarter of <see cref="CommitWait"/>.</summary>
    internal TimeSpan ConnectWait { get; init; } = TimeSpan.FromSeconds(2.5);

    /// <summary>Whether the operator lets the server run on a PostgreSQL with <c>fsync</c> off.</summary>
    internal bool AcceptsLossAtCrash { get; init; }

    /// <summary>Whether the operator lets the server run although its commits wait for none of the standbys.</summary>
    internal bool AcceptsLossAtFailover { get; init; }

    /// <summary>The database's time. Copies of these settings share it.</summary>
    internal DatabaseClock Clock { get; init; } = new();

    /// <summary>The database's name in messages.</summary>
    internal string Name => $"{Database}.{Schema} (PostgreSQL)";

    /// <summary>Reads the settings, and notes their mistakes. Null if none of them is set.</summary>
    /// <setting name="database:postgres:hosts">The primary and its standbys, each as <c>host</c> or <c>host:port</c>, or the folder of a
    /// Unix socket. At least one. A folder may have colons; a number after the last one is the port.</setting>
    /// <setting name="database:postgres:database">The name of the database.</setting>
    /// <setting name="database:postgres:user">The role that logs in.</setting>
    /// <setting name="database:postgres:schema">The schema with this server's tables and nothing else.</setting>
    /// <setting name="database:postgres:password_file" default="the systemd credential `postgres-password`">A file with the role's
    /// password. Each new connection reads it again.</setting>
    /// <setting name="database:postgres:certificate">A PEM file with a client certificate.</setting>
    /// <setting name="database:postgres:key">A PEM file with the key of the client certificate.</setting>
    /// <setting name="database:postgres:ca_file" default="the system's authorities">Certificates to trust for the hosts.</setting>
    /// <setting name="database:postgres:idle_write_ms">After this time, PostgreSQL ends the write of a replica that hangs.</setting>
    /// <setting name="database:postgres:commit_wait_ms">How long a commit or a call's statement may take. Connecting to one host may take a
    /// quarter of it.</setting>
    /// <setting name="database:postgres:lease_ms">How long the leader's lease, a command's lease and a replica's entry in the list last
    /// after a renewal.</setting>
    /// <setting name="database:postgres:accept_loss_at_crash">Lets the server run on a PostgreSQL with <c>fsync</c> off. Then a power
    /// failure can lose confirmed writes, or the whole database.</setting>
    /// <setting name="database:postgres:accept_loss_at_failover">Lets the server run on a PostgreSQL whose standbys are all asynchronous.
    /// Then a failover can lose confirmed writes.</setting>
    internal static PostgresSettings? Read(SettingsReader settings, string usualSchema)
    {
        if (settings.Optional(Section) is not null)
        {
            settings.Mistake(Section, "takes no connection string; set its entries hosts, database and user");
        }

        if (!settings.HasSection(Section))
        {
            return null;
        }

        var read = new PostgresSettings
        {
            Hosts = ReadHosts(settings),
            Database = settings.Required($"{Section}:database", "the name of the database"),
            User = settings.Required($"{Section}:user", "the name of the role"),
            Schema = ReadSchema(settings, usualSchema),
            Password = SecretFile.Find(settings, $"{Section}:password_file", "postgres-password"),
            CertificateFile = settings.OptionalFile($"{Section}:certificate"),
            KeyFile = settings.OptionalFile($"{Section}:key"),
            CaFile = settings.OptionalFile($"{Section}:ca_file"),
            IdleWrite = TimeSpan.FromMilliseconds(settings.Number($"{Section}:idle_write_ms", 2000, 100, 600_000)),
            CommitWait = TimeSpan.FromMilliseconds(settings.Number($"{Section}:commit_wait_ms", 10_000, 100, 600_000)),
            Lease = TimeSpan.FromMilliseconds(settings.Number($"{Section}:lease_ms", 10_000, 100, 600_000)),
            AcceptsLossAtCrash = settings.Flag(AcceptLossAtCrash),
            AcceptsLossAtFailover = settings.Flag(AcceptLossAtFailover),
        };
        if ((settings.Optional($"{Section}:certificate") is null) != (settings.Optional($"{Section}:key") is null))
        {
            settings.Mistake(Section, "'certificate' and 'key' belong together");
        }

        return read with
        {
            ConnectWait = read.CommitWait / 4,
        };
    }

    private static ImmutableArray<PostgresHost> ReadHosts(SettingsReader settings)
    {
        const string Form = "a host or host:port, such as db1.example:5432, or the folder of a Unix socket";
        IReadOnlyList<string> items = settings.Values($"{Section}:hosts");
        if (items.Count == 0)
        {
            settings.Mistake($"{Section}:hosts", $"is missing; a list of the primary and its standbys, each {Form}");
        }

        var hosts = ImmutableArray.CreateBuilder<PostgresHost>();
        foreach (string item in items)
        {
            if (PostgresHost.Parse(settings.Optional(item) ?? "") is { } host)
            {
                hosts.Add(host);
            }
            else
            {
                // The text is not shown: it may be an address with a password in it.
                settings.Mistake(item, $"must be {Form}; each host is an entry of its own");
            }
        }

        return hosts.ToImmutable();
    }

    private static string ReadSchema(SettingsReader settings, string usual)
    {
        string schema = settings.Text($"{Section}:schema", usual);
        if (!SchemaForm().IsMatch(schema))
        {
            settings.Mistake(
                $"{Section}:schema",
                $"is '{schema}'; up to 63 small letters, digits and '_', with a letter first, and not pg_"
            );
        }

        return schema;
    }

    [GeneratedRegex(@"\A(?!pg_)[a-z][a-z0-9_]{0,62}\z")]
    private static partial Regex SchemaForm();
}
