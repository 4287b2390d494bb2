using Custodian.Server.Log;
using Custodian.Server.Restore;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Store;

/// <summary>The database and the contents of one vault. Thread-safe.</summary>
internal sealed partial class VaultStore : ServerStore
{
    /// <summary>
    /// Opens the database for a server, and upgrades the schema of a file. If the database is a copy, it awaits the operator's acceptance.
    /// </summary>
    /// <param name="bucket">Has the whole contents; null if they are in the data folder. The caller disposes it.</param>
    /// <exception cref="StorageException">There is no vault's database, it has a newer schema, or it is shared and has an older
    /// one.</exception>
    internal VaultStore(DatabaseOptions options, StoreMetrics metrics, TimeProvider time, ILogger logger, BucketContents? bucket = null)
    {
        Contents = new ContentFolder(Path.GetDirectoryName(options.Path)!);
        Whole = (IWholeContents?)bucket ?? Contents;
        VaultRestore restore = null!;
        bool isAwaited = false;

        // The writer does not check the tables: a vault's rows have no MACs, so a trigger can do no more than an edited row.
        ReplicaChecks = options.IsShared ? new ReplicaChecks(this, forget: () => { }) : null;
        Database = new Database(options, Prepare, ReplicaChecks?.With(changedTables: _ => { }), metrics, logger);
        (Identity, Rows) = (restore.Identity, new AccountRows(restore.Identity.RowKey));
        Restore = new RestoreSequence(
            Database,
            restore,
            isAwaited,
            () => ReplicaChecks?.Forget(),
            _ =>
            {
                LogBehind(logger);
                return Task.CompletedTask;
            }
        );

        void Prepare(Sql sql)
        {
            VaultSchema.Upgrade(sql);
            if (!VaultSchema.Current.Describes(sql))
            {
                LogOtherTables(logger, options.Name);
            }

            restore = VaultRestore.Open(sql, time);
            isAwaited = restore.Read(sql) is { AwaitsAcceptance: true };
            Contents.Make();
        }
    }

    internal override Database Database { get; }

    internal override LogTable Log => VaultLogTable.Instance;

    internal override RestoreSequence Restore { get; }

    internal VaultIdentity Identity { get; }

    internal VaultId Vault => Identity.Vault;

    internal AccountRows Rows { get; }

    /// <summary>The local folder. It has the unfinished uploads.</summary>
    internal ContentFolder Contents { get; }

    /// <summary>The whole contents: in that folder, or in a bucket.</summary>
    internal IWholeContents Whole { get; }

    internal ReaderSignals Signals { get; } = new();

    internal override byte[] NameOf(Caller caller) => Rows.Of(new VaultAccount(Vault, caller.Issuer, caller.Subject));

    /// <summary>A write that has events for readers. Their waiting calls are woken after the commit.</summary>
    /// <exception cref="StorageException">Nothing was written, or the outcome is unknown.</exception>
    internal async Task<T> WriteAsync<T>(Func<Sql, GrantEventWriter, T> write, CancellationToken waiting)
    {
        HashSet<UInt128> told = [];
        T result = await Database.WriteAsync(sql => GrantEventWriter.Run(sql, told, events => write(sql, events)), waiting);
        Signals.Wake(told);
        return result;
    }

    public override ValueTask DisposeAsync() => Database.DisposeAsync();

    [LoggerMessage(
        3,
        LogLevel.Error,
        "the database is older than it was, or another copy of this vault runs: the witnesses hold checkpoints of entries that it lacks; the vault refuses Change and Read"
    )]
    private static partial void LogBehind(ILogger logger);

    [LoggerMessage(
        4,
        LogLevel.Warning,
        "the tables of {Database} are not those that this program makes; unless you added a table or an index, find out who changed them"
    )]
    private static partial void LogOtherTables(ILogger logger, string database);
}
