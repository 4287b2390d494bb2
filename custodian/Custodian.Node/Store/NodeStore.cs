using Custodian.Core.Rules;
using Custodian.Server.Log;
using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>
/// A node's open database, with the secrets that authenticate it. A rule runs inside the transaction that writes its result, and the result
/// is durable before the call returns. Thread-safe.
/// </summary>
/// <remarks>The MACs show if a row was edited, exchanged, removed or put back, alone or with others of its account, as long as a newer
/// audit entry of the account exists. They cannot show that a whole older database was put back.</remarks>
internal sealed class NodeStore : ServerStore
{
    private readonly NodeSecrets _secrets;
    private readonly AccountChanges _accounts;
    private readonly NodeRestore _steps;
    private readonly RefusedAccounts _refused;
    private readonly StoreMetrics _metrics;
    private readonly ILogger _logger;
    private bool _wasMarked;
    private int _disposed;

    private NodeStore(
        DatabaseOptions options,
        NodeId node,
        NodeSecrets secrets,
        KeyList first,
        StoreMetrics metrics,
        TimeProvider time,
        ILogger logger
    )
    {
        (Node, _secrets, _metrics, Time, _logger) = (node, secrets, metrics, time, logger);
        (Log, Signing) = (new AuditTable(secrets), new SigningKeys(node, secrets));
        _accounts = new AccountChanges(node, secrets, new SheetNotices(this), time);
        _steps = new NodeRestore(node, secrets, time);
        ReplicaChecks = options.IsShared ? new ReplicaChecks(this, _accounts.Forget) : null;
        bool isAwaited = false;

        // A node's rows have MACs, so a trigger would be the only way to undo a charge.
        Action<Sql> refuseChanged = NodeSchema.Current.RefuseChanged;
        WriteChecks checks = ReplicaChecks?.With(refuseChanged, AuditWriter.Expect) ?? new WriteChecks(refuseChanged, _accounts.CheckTail);
        Database = new Database(options, Prepare, checks, metrics, logger);
        Restore = new RestoreSequence(
            Database,
            _steps,
            isAwaited,
            ReplicaChecks is null ? _accounts.Forget : ReplicaChecks.Forget,
            LimitWhileServingAsync
        );
        _refused = new RefusedAccounts(Database, time, logger);

        void Prepare(Sql sql)
        {
            if (options.Migrate)
            {
                NodeSchema.Upgrade(sql, secrets, first, time);
            }

            NodeSchema.RequireUsable(sql);
            _wasMarked = _steps.Resume(sql);
            isAwaited = _steps.Read(sql) is { AwaitsAcceptance: true };
        }
    }

    internal NodeId Node { get; }

    internal override Database Database { get; }

    internal override AuditTable Log { get; }

    internal override RestoreSequence Restore { get; }

    internal SigningKeys Signing { get; }

    /// <summary>The clock of all times that the database records, and of all that are compared with them.</summary>
    internal TimeProvider Time { get; }

    /// <summary>
    /// That clock in Unix milliseconds. A rule must read it inside its transaction, after other replicas' earlier writes.
    /// </summary>
    internal long NowMs() => Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>
    /// Opens a node's database, and has the HSM open its secrets. Upgrades the schema if <see cref="DatabaseOptions.Migrate"/> allows it.
    /// Limits the records of a restored copy to one attempt a day.
    /// </summary>
    /// <exception cref="StorageException">There is no such database, it has a newer schema, its secrets are not this HSM's, or it cannot be
    /// opened.</exception>
    /// <exception cref="HsmException">The HSM failed.</exception>
    internal static async Task<NodeStore> OpenAsync(
        DatabaseOptions options,
        IHsm hsm,
        StoreMetrics metrics,
        TimeProvider time,
        ILogger<NodeStore> logger
    )
    {
        NodeIdentity identity = NodeDatabase.ReadIdentity(options);

        // This comes before the secrets are opened, so that an exception leaves none in memory.
        KeyList first =
            options.Migrate && NodeDatabase.SchemaOf(options) < NodeSchema.WithKeyList
                ? KeyListRow.MakeFirst(await hsm.RefreshKeysAsync(), options)
                : KeyList.Empty;
        NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(options, identity, hsm);
        return await OpenAsync(options, identity.Node, secrets, first, metrics, time, logger);
    }

    /// <summary>Opens the database with open secrets. The store disposes them, also if this fails.</summary>
    /// <param name="first">The list of keys for a database of an older schema without such a list.</param>
    /// <exception cref="StorageException">The database cannot be opened, or is of a newer schema.</exception>
    internal static async Task<NodeStore> OpenAsync(
        DatabaseOptions options,
        NodeId node,
        NodeSecrets secrets,
        KeyList first,
        StoreMetrics metrics,
        TimeProvider time,
        ILogger logger
    )
    {
        NodeStore? store = null;
        try
        {
            store = new NodeStore(options, node, secrets, first, metrics, time, logger);
            if (store._wasMarked)
            {
                await store.LimitAtOpeningAsync().ConfigureAwait(false);
            }

            return store;
        }
        catch
        {
            if (store is not null)
            {
                await store.DisposeAsync().ConfigureAwait(false);
            }

            secrets.Dispose();
            throw;
        }
    }

    /// <summary>
    /// The name of an account's row: HMAC(lookup key, account_id), 32 bytes. No other name of the account is stored, and the HSM binds
    /// sealed parts to it.
    /// </summary>
    internal ReadOnlyMemory<byte> RowOf(AccountId account) => RowMacs.NameOf(_secrets, account);

    internal override byte[] NameOf(Caller caller) => RowMacs.NameOf(_secrets, caller);

    /// <inheritdoc cref="RowMacs.NameOfClaimKey"/>
    internal byte[] NameOfClaimKey(ReadOnlySpan<byte> publicKey) => RowMacs.NameOfClaimKey(_secrets, publicKey);

    internal override byte[] Seal(byte[] plain, byte[] context) => BodyCipher.SealWhole(_secrets, plain, context);

    internal override byte[]? Open(byte[] stored, byte[] context) => BodyCipher.OpenWhole(_secrets, stored, context);

    /// <exception cref="StorageException">The account cannot be read, or its rows do not authenticate.</exception>
    internal async Task<Account> ReadAsync(AccountId account, CancellationToken waiting) =>
        (await ReadWithStandingAsync(RowOf(account), waiting).ConfigureAwait(false)).Account;

    /// <summary>Also says whether the account is surely durable. A shared database may show a commit that no standby has yet.</summary>
    /// <inheritdoc cref="ReadAsync"/>
    internal async Task<(Account Account, bool IsDurable)> ReadWithStandingAsync(ReadOnlyMemory<byte> name, CancellationToken waiting)
    {
        byte[] row = name.ToArray();
        LoadedAccount loaded = await NoteIfTamperedAsync(row, Database.ReadAsync(Load, waiting)).ConfigureAwait(false);
        return (loaded.Account, !Database.Options.IsShared || _accounts.IsConfirmed(loaded));

        LoadedAccount Load(Sql sql)
        {
            AccountReader.Expect(sql, row);
            return _accounts.Load(sql, row);
        }
    }

    /// <summary>
    /// Whether the node has ever stored anything in each of these accounts, in one round trip. A tampered one counts as stored.
    /// </summary>
    internal bool[] AreStored(Sql sql, IEnumerable<AccountId> accounts)
    {
        byte[][] rows = [.. accounts.Select(account => RowMacs.NameOf(_secrets, account))];
        Array.ForEach(rows, row => AccountReader.Expect(sql, row));
        return Array.ConvertAll(rows, row => _accounts.TryLoad(sql, row) is not { Id: null });
    }

    /// <summary>
    /// Loads the account inside the write transaction, calls <paramref name="decide"/>, and writes its change and audit entry. Returns when
    /// that is durable. <paramref name="decide"/> may be called again. If the caller cancels after the transaction has begun, the decision
    /// is still written.
    /// </summary>
    /// <exception cref="StorageException">Nothing was written. The fault is <see cref="StorageFault.Busy"/> if too many calls wait for the
    /// writer.</exception>
    internal Task<Decision<T>> DecideAsync<T>(AccountId account, Func<Account, Decision<T>> decide, CancellationToken waiting)
        where T : class => DecideAsync(RowMacs.NameOf(_secrets, account), decide, WriteTurn.IfRoom, waiting);

    /// <summary>The same, and stores the notices of the change in its transaction.</summary>
    internal Task<Decision<T>> DecideAsync<T>(AccountName name, Func<Account, Decision<T>> decide, CancellationToken waiting)
        where T : class => DecideAsync(name, decide, WriteTurn.IfRoom, waiting);

    /// <summary>The same, and the caller chooses whether it waits for room in the writer's queue.</summary>
    internal Task<Decision<T>> DecideAsync<T>(
        AccountName name,
        Func<Account, Decision<T>> decide,
        WriteTurn turn,
        CancellationToken waiting
    )
        where T : class => DecideAsync(RowMacs.NameOf(_secrets, name.Id), decide, turn, waiting, new KeyNotices(this, name));

    /// <summary>The same for an account with this row name.</summary>
    internal Task<Decision<T>> DecideAsync<T>(ReadOnlyMemory<byte> row, Func<Account, Decision<T>> decide, CancellationToken waiting)
        where T : class => DecideAsync(row.ToArray(), decide, WriteTurn.IfRoom, waiting);

    /// <summary>The same, but it waits even if many calls wait already.</summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    internal Task<Decision<T>> DecidePatientlyAsync<T>(
        ReadOnlyMemory<byte> row,
        Func<Account, Decision<T>> decide,
        CancellationToken waiting
    )
        where T : class => DecideAsync(row.ToArray(), decide, WriteTurn.Patient, waiting);

    /// <summary>The keys that the node makes new data under. Null if the list is missing or does not authenticate.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal Task<KeyList?> ReadKeyListAsync(CancellationToken waiting) =>
        Database.ReadAsync(sql => KeyListRow.Read(sql, _secrets), waiting);

    /// <summary>Changes the list of the node's keys. A crash leaves the former list or the new one.</summary>
    /// <param name="change">Takes the present list, null as in <see cref="ReadKeyListAsync"/>, and returns the new one.</param>
    /// <exception cref="StorageException">The list could not be written.</exception>
    internal Task ChangeKeyListAsync(Func<KeyList?, KeyList> change, CancellationToken cancellation) =>
        Database.WriteApartAsync(sql => KeyListRow.Write(sql, _secrets, change(KeyListRow.Read(sql, _secrets))), cancellation);

    /// <summary>Reads the ACTIVE records and the sheets of a page of accounts, from this key on.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal Task<ActivePage> ReadActiveAsync(long from, CancellationToken waiting) =>
        Database.ScanAsync(sql => ActivePage.Read(sql, _secrets, from), waiting);

    /// <summary>Counts what the database holds.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal Task<StoreStatus> ReadStatusAsync(CancellationToken waiting) =>
        Database.ScanAsync(sql => StatusQuery.Read(sql, _accounts, _steps, _metrics.TamperedCount), waiting);

    /// <summary>Destroys an account whose rows do not authenticate: its key material and its records.</summary>
    /// <param name="opens">Asks the HSM whether a sealed part belongs to the account.</param>
    /// <param name="notices">Null if nobody is told.</param>
    /// <param name="cancellation">Ends the search for its parts.</param>
    /// <exception cref="StorageException">Nothing was changed, or the write-ahead log could not be erased.</exception>
    internal async Task<Destruction> DestroyTamperedAsync(
        AccountId account,
        OpensPart opens,
        KeyNotices? notices,
        CancellationToken cancellation
    )
    {
        byte[] row = RowMacs.NameOf(_secrets, account);
        TamperedAccountRows suspects = await Database.ScanAsync(sql => new TamperedAccountSearch(sql, _secrets, row).Run(), cancellation);
        IReadOnlyList<CandidateSealedPart> own = await suspects.FindOwnPartsAsync(opens, cancellation);

        // The destruction deletes the record of a refusal, which may still be on its way into the database.
        await _refused.WhenWrittenAsync();
        (int records, int erased) = await Database.WriteApartAsync(
            sql => new ForcedDestruction(sql, Node, _secrets, Time).Destroy(suspects, own, notices),
            CancellationToken.None
        );
        return new Destruction(records, erased, await Database.TryEraseAsync(CancellationToken.None));
    }

    /// <summary>Refuses new calls, answers the waiting ones, closes the database, and zeroes the node's secrets.</summary>
    public override async ValueTask DisposeAsync()
    {
        // A second call must not zero the secrets while the first still waits for the writer.
        if (Interlocked.Exchange(ref _disposed, 1) != 0)
        {
            return;
        }

        await _refused.WhenWrittenAsync().ConfigureAwait(false);
        await Database.DisposeAsync().ConfigureAwait(false);

        // The last calls may have been refused, too.
        await _refused.WhenWrittenAsync().ConfigureAwait(false);
        _secrets.Dispose();
    }

    private Task<Decision<T>> DecideAsync<T>(
        byte[] row,
        Func<Account, Decision<T>> decide,
        WriteTurn turn,
        CancellationToken waiting,
        KeyNotices? notices = null
    )
        where T : class => NoteIfTamperedAsync(row, WriteAsync(row, decide, turn, waiting, notices));

    private Task<Decision<T>> WriteAsync<T>(
        byte[] row,
        Func<Account, Decision<T>> decide,
        WriteTurn turn,
        CancellationToken waiting,
        KeyNotices? notices = null
    )
        where T : class =>
        Database.WriteAsync(sql => _accounts.Decide(sql, row, decide, notices), turn, waiting, sql => AccountReader.Expect(sql, row));

    /// <summary>
    /// Nobody else writes yet, so large pages may fill the writer's queue. A refused account was not asked for, and is not noted.
    /// </summary>
    private async Task LimitAtOpeningAsync()
    {
        const long Page = 512;
        (int accounts, int refused) = await NodeRestore.LimitAsync(Database, Page, Limit, CancellationToken.None).ConfigureAwait(false);
        StoreLog.Restored(_logger, accounts, refused);

        Task Limit(byte[] row) => WriteAsync(row, RestoreRule.Decide, WriteTurn.Patient, CancellationToken.None);
    }

    private async Task LimitWhileServingAsync(CancellationToken cancellation)
    {
        const long Page = 64;
        (int accounts, _) = await NodeRestore.LimitAsync(
            Database,
            Page,
            row => DecidePatientlyAsync(row, RestoreRule.Decide, cancellation),
            cancellation
        );
        StoreLog.Behind(_logger, accounts);
    }

    private async Task<T> NoteIfTamperedAsync<T>(byte[] row, Task<T> outcome)
    {
        try
        {
            return await outcome.ConfigureAwait(false);
        }
        catch (StorageException failure) when (failure.Fault == StorageFault.Tampered)
        {
            _metrics.Tampered();
            _refused.Note(row, failure.Message);
            throw;
        }
    }
}
