using System.Collections.Immutable;
using System.Net;
using Custodian.Server.Calls;
using Custodian.Server.Data;
using Custodian.Server.Delivery;
using Custodian.Server.Files;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Custodian.Server.Metrics;
using Custodian.Server.Settings;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>The settings that node and vault share. Each adds its own.</summary>
internal abstract record ServerSettings
{
    internal const string BackupMaxAge = "backup:max_age_days";

    /// <summary>The time in which a call finishes its writes after its wait, even on a slow disk.</summary>
    protected static readonly TimeSpan Commits = TimeSpan.FromSeconds(5);

    /// <summary>The server's name, which is in the audience of its tokens.</summary>
    internal abstract string Name { get; }

    /// <summary>The name of its program, for messages.</summary>
    internal abstract string ProgramName { get; }

    internal required IPEndPoint Listen { get; init; }

    /// <summary>The folder of everything that it stores.</summary>
    /// <setting name="data">The folder of the database, and of a vault's contents.</setting>
    internal required string DataFolder { get; init; }

    internal abstract DatabaseOptions Database { get; }

    internal string DatabaseFile => Database.Path;

    /// <summary>The database that its replicas share; null for the file.</summary>
    internal PostgresSettings? Postgres { get; init; }

    /// <summary>How many calls may wait for the database's writer.</summary>
    internal required int DatabaseQueue { get; init; }

    /// <summary>How old the last backup may be before <c>status</c> and <c>doctor</c> fail; 0 if they only warn.</summary>
    internal int BackupMaxAgeDays { get; init; }

    internal required TlsSettings Tls { get; init; }

    /// <summary>The file that adds issuers, origins and witnesses to those of its own settings; null if these name none.</summary>
    internal Deployment? Deployment { get; init; }

    /// <summary>The issuers of its tokens.</summary>
    internal required ImmutableArray<IssuerSettings> Issuers { get; init; }

    /// <summary>The limits on connections and calls.</summary>
    internal required LimitSettings Limits { get; init; }

    /// <summary>How long it waits for clients.</summary>
    internal required DeadlineSettings Deadlines { get; init; }

    /// <summary>Where its metrics go.</summary>
    internal required MetricsSettings Metrics { get; init; }

    /// <summary>The web pages that may call it.</summary>
    internal required WebOrigins Origins { get; init; }

    /// <summary>The witnesses of its log, and the logs that it witnesses.</summary>
    internal required WitnessSettings Witnesses { get; init; }

    /// <summary>Where its notices go.</summary>
    internal required NoticeSettings Notices { get; init; }

    internal ChainFinding? FindBrokenChain() =>
        ChainFinding.Of(Tls, Witnesses.Sets.SelectMany(set => set.Nodes).FirstOrDefault(node => node.Id?.Value == Name));

    /// <summary>Longer than any call takes once its request has arrived. A stop waits this long for the calls that were accepted.</summary>
    internal abstract TimeSpan LongestCall { get; }

    /// <summary>The longest request in bytes; null for no limit.</summary>
    internal abstract long? LongestRequest { get; }

    /// <summary>
    /// How much one call may send before it is read, in bytes. A connection may send twice as much. More makes uploads faster over long
    /// distances, and lets strangers take more memory.
    /// </summary>
    internal abstract int Window { get; }

    /// <summary>What the server loses with its last commits; a clause.</summary>
    internal abstract string Loss { get; }

    /// <summary>What brings back a server that has lost its database. It continues a sentence.</summary>
    protected virtual string RestoreAdvice =>
        Postgres is null
            ? $"restore a backup with '{ProgramName} restore --from'"
            : $"check {PostgresSettings.Section}:schema, or restore a backup";

    private string AdviceWithoutDatabase =>
        Postgres is null ? $"{DiskTrouble.AdviseMounting(DataFolder)}; only if its data is lost, {RestoreAdvice}" : RestoreAdvice;

    internal bool IsOwnDatabase(string name) => name == DatabaseFile || name == Database.Name;

    /// <exception cref="OperatorException">There is no database.</exception>
    internal void RequireDatabase()
    {
        RequireAccessToData();
        if (!Database.Exists())
        {
            string advice = Deployment is { Content: not null } listing
                ? $"{AdviceWithoutDatabase}; do not run '{ProgramName} init', because {listing.Path} lists this server already"
                : $"if this server has served before, {AdviceWithoutDatabase}; only for a new server, run '{ProgramName} init' once";
            throw new OperatorException($"there is no database {Database.Name}; {advice}");
        }
    }

    /// <summary>
    /// Comes before <c>init</c> makes keys. The deployment's file is made from the card that <c>init</c> prints, so a server that it lists
    /// has had keys before.
    /// </summary>
    /// <exception cref="OperatorException">The file lists this server, and its database is missing.</exception>
    internal void RefuseNewKeysIfListed()
    {
        if (Deployment is { Content: not null } listing && !Database.Exists())
        {
            RequireAccessToData();
            throw new OperatorException(
                $"{listing.Path} lists {Name} already, and init would make another server of that name; nothing was changed; "
                    + $"to bring the server back, {AdviceWithoutDatabase}; only if its keys are lost for good, add {InitOptions.NewKeysName}"
            );
        }
    }

    /// <summary>A data folder that root has copied looks empty to the server's user. Advice to run init would then be dangerous.</summary>
    /// <exception cref="OperatorException">This user may not read the database's file.</exception>
    internal void RequireAccessToData()
    {
        if (Postgres is null && FileFailure.IsForbidden(DatabaseFile))
        {
            throw new OperatorException(
                $"{FileFailure.User} may not read the data in {DataFolder}; if the folder belongs to root, give it to the server's user, "
                    + $"as with 'chown -R {ProgramName}: {DataFolder}'; otherwise run this command as the folder's owner"
            );
        }
    }

    /// <setting name="database:queue">How many calls may wait for the database's writer.</setting>
    protected static int ReadDatabaseQueue(SettingsReader settings) => settings.Number("database:queue", 1024, 1, 1_000_000);

    /// <setting name="backup:max_age_days">If the last backup is older, <c>status</c> and <c>doctor</c> exit with status 5. With 0, they
    /// only warn, after 2 days. <c>init</c> writes 2 into a new server's settings. It has no effect on PostgreSQL.</setting>
    protected static int ReadBackupMaxAge(SettingsReader settings) => settings.Number(BackupMaxAge, 0, 0, 3650);
}
