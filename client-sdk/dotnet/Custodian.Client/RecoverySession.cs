using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Retirement;

namespace Custodian.Client;

/// <summary>
/// A prepared recovery: it connects to the nodes and asks for the records while the user types. It can try several secrets, one after the
/// other. Dispose it when done. After a successful recovery, the calls that reset the attempt counters and destroy replaced records
/// continue in the background.
/// </summary>
public sealed class RecoverySession : IDisposable
{
    private static readonly TimeSpan Freshness = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ShortestFreshness = TimeSpan.FromSeconds(1);

    private readonly Operation _operation;
    private AccountQuery _query;
    private bool _isTried;
    private int _isBusy;

    private RecoverySession(Operation operation, AccountQuery query)
    {
        (_operation, _query, Record) = (operation, query, NextRecordOrThrow(operation, query.View()));
        TryOlderRecords = operation.Core.Options.TryOlderRecords;
    }

    /// <summary>
    /// Overrides <see cref="CustodianClientOptions.TryOlderRecords"/> for the next tries of this session. The default is that option's
    /// value.
    /// </summary>
    public bool TryOlderRecords { get; set; }

    /// <summary>
    /// Whether older records are skipped once the secret has opened a newer record; false by default. Set it if you know that the older
    /// record has another secret, because a try there appears in the user's history as a wrong secret. It overrides
    /// <see cref="TryOlderRecords"/>.
    /// </summary>
    public bool SkipOlderRecords { get; set; }

    /// <summary>The account as the nodes show it. It becomes more complete as slow nodes answer.</summary>
    public AccountDescription Account => Leftovers.Describe(_operation, _query.View());

    /// <summary>
    /// The record at which the next secret is tried. After an interrupted change of the secret there are two records, and one may be locked
    /// while the other is not: see <see cref="AccountDescription.Attempts"/> of <see cref="Account"/>.
    /// </summary>
    public RecordSummary Record { get; private set; }

    /// <summary>
    /// How many attempts are left at <see cref="Record"/>: the highest number that a threshold of nodes still allow (protocol.md section
    /// 14).
    /// </summary>
    public int AttemptsLeft => _query.View().Next?.AttemptsLeft ?? 0;

    /// <inheritdoc cref="RecordAttempts.AttemptsLater"/>
    public int AttemptsLater => _query.View().Next?.AttemptsLater ?? 0;

    /// <summary>
    /// How long the next attempt has to wait; zero if it can be made now. Null if no record has attempts left at enough of the nodes that
    /// answered. <see cref="RecordAttempts.IsExhausted"/> then says whether that holds whatever the silent nodes have.
    /// </summary>
    public TimeSpan? Delay => _query.View().Next?.Wait is { } wait ? Max(wait - Age, TimeSpan.Zero) : null;

    /// <summary>The outcome of the query at each node so far.</summary>
    public IReadOnlyDictionary<NodeId, NodeOutcome> Nodes => _query.View().Outcomes;

    /// <summary>The only record at which the secret is tried; null for all that are held.</summary>
    internal RecordId? OnlyRecord { get; set; }

    private TimeSpan Age => _operation.Core.Options.TimeProvider.GetElapsedTime(_query.Started);

    /// <summary>Recovers the key with the user's secret.</summary>
    /// <param name="secret">The text that the user typed. It is copied before this returns, into memory that is zeroed. The caller zeroes
    /// its own copy.</param>
    /// <param name="cancellation">Cancels. Attempts that were sent stay charged until the next recovery.</param>
    /// <exception cref="UnsupportedSecretException">The secret cannot be used; thrown at once.</exception>
    /// <exception cref="WrongSecretException">The secret is wrong, or a node is faulty.</exception>
    /// <exception cref="LockedException">No attempt can be made now.</exception>
    /// <exception cref="RecordNotFoundException">The record was deleted meanwhile.</exception>
    /// <exception cref="RecordLostException">Too many of the record's nodes have closed for good.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered. See <see cref="TooFewNodesException.CostAttempt"/>.</exception>
    /// <exception cref="TokenRejectedException">Too few nodes accepted the access tokens.</exception>
    /// <exception cref="TooLittleMemoryException">This device has too little memory to stretch the secret for a record.</exception>
    /// <exception cref="DamagedRecordException">The secret is right, and no record that it opens can be read.</exception>
    /// <exception cref="InvalidOperationException">Another call of this session still runs.</exception>
    public Task<RecoverResult> RecoverAsync(ReadOnlySpan<char> secret, CancellationToken cancellation = default)
    {
        SecretBytes utf8 = CustodianClient.Normalise(secret);
        return _operation.Progress.DuringAsync(() => RecoverAsync(utf8, awaitsSettlement: false, cancellation));
    }

    /// <summary>Cancels the calls to nodes that have not answered.</summary>
    public void Dispose() => _query.Dispose();

    /// <summary>Sends Describe to all nodes, and waits until enough have answered to choose a record.</summary>
    /// <param name="operation">Sends the calls to the nodes, for one user.</param>
    /// <param name="isShown">
    /// Whether the account's state is shown to the user, so that slow nodes get a short extra wait. False if the secret is already typed,
    /// and speed matters more.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    internal static async Task<RecoverySession> PrepareAsync(Operation operation, bool isShown, CancellationToken cancellation)
    {
        AccountQuery query = AccountQuery.Start(operation);
        try
        {
            await query.EnoughAsync(isShown, cancellation).ConfigureAwait(false);
            return new RecoverySession(operation, query);
        }
        catch
        {
            query.Dispose();
            throw;
        }
    }

    /// <summary>Recovers the key with the secret, and disposes the secret.</summary>
    /// <param name="utf8">The secret.</param>
    /// <param name="awaitsSettlement">
    /// Whether the caller's call waits until attempt counters are reset and replaced records are destroyed.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    internal async Task<RecoverResult> RecoverAsync(SecretBytes utf8, bool awaitsSettlement, CancellationToken cancellation)
    {
        using SecretBytes owned = utf8;
        if (Interlocked.Exchange(ref _isBusy, 1) == 1)
        {
            throw new InvalidOperationException("another recovery of this session still runs");
        }

        try
        {
            return await OpenWithVariantsAsync(utf8, awaitsSettlement, cancellation).ConfigureAwait(false);
        }
        finally
        {
            Volatile.Write(ref _isBusy, 0);
        }
    }

    /// <summary>
    /// Waits until every node has answered or failed, and lists the nodes that lack the recovered record.
    /// <see cref="RecoverResult.MissingAt"/> leaves out nodes that answered after the key was recovered.
    /// </summary>
    /// <param name="recovered">The result of this session. It may be disposed already.</param>
    /// <param name="cancellation">Cancels.</param>
    public async Task<ImmutableArray<NodeId>> FindLackingAsync(RecoverResult recovered, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(recovered);
        await _query.CompleteAsync(cancellation).ConfigureAwait(false);
        return _query.View().Lacking(_operation.Set, recovered.Header);
    }

    /// <summary>
    /// Tries the secret without the byte-order mark of a text editor, and then perhaps with it: see <see cref="SecretWithByteOrderMark"/>.
    /// If the attempts do not suffice for both, <see cref="ByteOrderMarkPolicy"/> names the only one that is tried.
    /// </summary>
    private async Task<RecoverResult> OpenWithVariantsAsync(SecretBytes utf8, bool awaitsSettlement, CancellationToken cancellation)
    {
        await FreshenAsync(cancellation).ConfigureAwait(false);
        using SecretBytes? unmarked = SecretWithByteOrderMark.WithoutMark(utf8);
        if (unmarked is null)
        {
            return await OpenOnceAsync(utf8, awaitsSettlement, cancellation).ConfigureAwait(false);
        }

        SecretReading reading = ByteOrderMarkPolicy.Choose(AccountReading.Attempts(_query.View()), Record.Created);
        if (reading != SecretReading.Both)
        {
            SecretBytes only = reading == SecretReading.AsGiven ? utf8 : unmarked;
            return await OpenOnceAsync(only, awaitsSettlement, cancellation).ConfigureAwait(false);
        }

        try
        {
            return await OpenOnceAsync(unmarked, awaitsSettlement, cancellation).ConfigureAwait(false);
        }
        catch (WrongSecretException wrong)
        {
            if (!await SecretWithByteOrderMark.MayBeTriedAsync(_operation.Core.Options, wrong, cancellation).ConfigureAwait(false))
            {
                throw;
            }

            await SecretWithByteOrderMark.DelayAsync(_operation.Core.Options, wrong, cancellation).ConfigureAwait(false);
        }

        await FreshenAsync(cancellation).ConfigureAwait(false);
        return await OpenOnceAsync(utf8, awaitsSettlement, cancellation).ConfigureAwait(false);
    }

    /// <summary>Tries exactly these bytes as the secret, at the records that the nodes showed last.</summary>
    private async Task<RecoverResult> OpenOnceAsync(SecretBytes utf8, bool awaitsSettlement, CancellationToken cancellation)
    {
        _isTried = true;
        HeldRecord? only = OnlyRecord is { } id ? await FindAsync(id, cancellation).ConfigureAwait(false) : null;
        RecoveryFlow flow = new(_operation, _query, TryOlderRecords) { SkipsOlder = SkipOlderRecords };
        ImmutableArray<OpenedRecord> opened = await (
            only is null ? flow.RunAsync(utf8, cancellation) : flow.RunAtAsync([only], utf8, cancellation)
        ).ConfigureAwait(false);
        return opened.IsEmpty
            ? throw await ExplainAsync(flow, cancellation).ConfigureAwait(false)
            : await new RecoveryConclusion(_operation, _query, flow).ConcludeAsync(opened, awaitsSettlement).ConfigureAwait(false);
    }

    /// <exception cref="OwnerKeyRejectedException">The record is not held any more.</exception>
    private async Task<HeldRecord> FindAsync(RecordId record, CancellationToken cancellation)
    {
        await _query.CompleteAsync(cancellation).ConfigureAwait(false);
        AccountView view = _query.View();
        return view.ToTry.FirstOrDefault(held => held.Header.RecordId == record) ?? throw new OwnerKeyRejectedException(view.Outcomes);
    }

    /// <summary>
    /// Asks the nodes again if their answers may be outdated. Counts and delays change with every try, and while the user types.
    /// </summary>
    private async Task FreshenAsync(CancellationToken cancellation)
    {
        if (_isTried || Age > Freshness || (Age > ShortestFreshness && !CanTryEveryRecord(_query.View())))
        {
            await RefreshAsync(isShown: false, cancellation).ConfigureAwait(false);
        }

        Record = NextRecordOrThrow(_operation, _query.View());
    }

    /// <summary>
    /// Whether every record accepted attempts when the nodes answered. If not, asking again may help: a delay may be over, or a node may be
    /// back.
    /// </summary>
    private static bool CanTryEveryRecord(AccountView view) => view.IsUsable() && view.ToTry.All(r => r.CanBeTried);

    private async Task RefreshAsync(bool isShown, CancellationToken cancellation)
    {
        _query.Dispose();
        _query = AccountQuery.Start(_operation);
        await _query.EnoughAsync(isShown, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Builds the error for a secret that opened no record. If the nodes counted a wrong attempt, it asks them again, because only Describe
    /// reports the new delay.
    /// </summary>
    private async Task<CustodyException> ExplainAsync(RecoveryFlow flow, CancellationToken cancellation)
    {
        if (flow.IsCounted)
        {
            await RefreshAsync(isShown: true, cancellation).ConfigureAwait(false);
        }

        return flow.Explain(_query.View());
    }

    private static RecordSummary NextRecordOrThrow(Operation operation, AccountView view)
    {
        _ = AccountReading.ChosenOrThrow(operation, view);
        return RecordSummary.Of(view.Next!.Header);
    }

    private static TimeSpan Max(TimeSpan left, TimeSpan right) => left > right ? left : right;
}
