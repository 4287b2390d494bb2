using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using Custodian.Client.Transport;

namespace Custodian.Client.Recovery;

/// <summary>
/// Recover (protocol.md section 14): tries the secret at every record that is held, the chosen one first. There are several only after a
/// change that was interrupted. A change of the key can keep the secret, which then opens records with different keys.
/// </summary>
/// <param name="operation">The calls, for one user.</param>
/// <param name="query">The nodes' accounts. Slow nodes may still answer.</param>
/// <param name="triesOlder">Whether an older record is tried after a newer one has opened, however few attempts it has left.</param>
internal sealed class RecoveryFlow(Operation operation, AccountQuery query, bool triesOlder)
{
    /// <summary>
    /// The most records a secret is tried at: each costs a stretching and attempts. An interrupted change leaves two, liars could show
    /// more.
    /// </summary>
    private const int MostAttempts = 4;

    private readonly List<FailedAttempt> _failed = [];
    private readonly List<OpenedRecord> _opened = [];
    private readonly List<HeldRecord> _tooLarge = [];
    private AccountView _seen = query.View();

    /// <summary>Whether no older record is tried after a newer one has opened, however many attempts it has left.</summary>
    internal bool SkipsOlder { get; init; }

    /// <summary>Whether enough nodes evaluated the secret at some record: they have counted it as wrong.</summary>
    internal bool IsCounted => _failed.Exists(t => t.IsComplete);

    private bool HasKey => _opened.Exists(o => o.Payload is not null);

    private bool HasTriesLeft => _failed.Count + _opened.Count < MostAttempts;

    /// <summary>The records that the secret opens, newest first, for the caller to settle; empty if it opens none.</summary>
    /// <exception cref="OperationCanceledException">Cancelled. Attempts that were sent stay charged until the next recovery.</exception>
    internal Task<ImmutableArray<OpenedRecord>> RunAsync(SecretBytes utf8, CancellationToken cancellation) =>
        CollectAsync(async () =>
        {
            await TryAllAsync(utf8, _seen.IsCredible, cancellation).ConfigureAwait(false);

            // Before the secret is called wrong, or tried at a record that a few liars could have made up, nodes that could hold another
            // record get to speak.
            if (!HasKey && query.View().CouldHideARecord())
            {
                await query.CompleteAsync(cancellation).ConfigureAwait(false);
            }

            _seen = query.View();
            await TryAllAsync(utf8, r => !HasKey || _seen.IsCredible(r), cancellation).ConfigureAwait(false);
        });

    /// <summary>As <see cref="RunAsync"/>, at these records alone.</summary>
    internal Task<ImmutableArray<OpenedRecord>> RunAtAsync(
        ImmutableArray<HeldRecord> records,
        SecretBytes utf8,
        CancellationToken cancellation
    ) => CollectAsync(() => TryAllAsync(utf8, r => records.Any(r.IsSameAs), cancellation));

    /// <summary>The results of the tries that enough nodes answered. Call it before the opened records are disposed.</summary>
    /// <param name="isSameKey">Tells whether an envelope holds the key that is to stay.</param>
    internal ImmutableArray<RecordTry> Tries(Func<EnvelopePayload, bool> isSameKey) =>
        [
            .. _opened.Select(o =>
                o.Payload is { } payload
                    ? new RecordTry(o.Header, isSameKey(payload) ? TryResult.SameKey : TryResult.OtherKey, payload.SameKey)
                    : new RecordTry(o.Header, TryResult.Unreadable, [])
            ),
            .. _failed.Where(f => f.IsComplete).Select(f => new RecordTry(f.Record.Header, TryResult.NotOpened, [])),
        ];

    /// <summary>Why the secret opened no record.</summary>
    /// <param name="now">The account as the nodes show it after the tries.</param>
    internal CustodyException Explain(AccountView now) => Failure(now).Explain();

    /// <summary>
    /// Why the secret, which opened a record, could not be tried at a newer or an older one that may hold another key; null if there is
    /// none, or waiting does not help.
    /// </summary>
    /// <param name="now">The account as the nodes show it after the tries.</param>
    /// <param name="opened">The record that it opened.</param>
    /// <param name="isNewer">Whether the newer ones are meant.</param>
    internal CustodyException? ExplainUntried(AccountView now, Header opened, bool isNewer)
    {
        // After the most tries, the next recovery would leave the same records out. So they must not stop changes for ever.
        IEnumerable<HeldRecord> left = HasTriesLeft ? now.ToTry.Where(IsLeft) : [];
        return Failure(now).ExplainUntried(left, r => IsWanted(r) && (r.Header.Generation > opened.Generation) == isNewer);
    }

    internal static Task<SecretBytes> StretchAsync(
        Operation operation,
        SecretBytes utf8,
        StretchParameters kdf,
        CancellationToken cancellation
    ) => Task.Run(() => operation.Core.Options.Stretch(utf8, kdf, cancellation), cancellation);

    private async Task<ImmutableArray<OpenedRecord>> CollectAsync(Func<Task> tries)
    {
        try
        {
            await tries().ConfigureAwait(false);
        }
        catch (Exception cut) when (HasKey)
        {
            // The key is there. ExplainUntried names the records that were not tried.
            ClientLog.TriesCutOff(operation.Core.Log, cut.GetType().Name);
        }
        catch
        {
            foreach (OpenedRecord opened in _opened)
            {
                opened.Dispose();
                opened.Attempt.Dispose();
            }

            throw;
        }

        return [.. _opened.OrderByDescending(o => o.Header.Generation)];
    }

    /// <summary>
    /// Whether a record is still to be tried, given those that have opened. Not if one of them says that it holds the same key, nor if it
    /// is older and is to be spared.
    /// </summary>
    private bool IsWanted(HeldRecord record)
    {
        bool isKnown = _opened.Exists(o => o.Payload is { } payload && payload.SameKey.Contains(record.Header.RecordId));
        bool isOlder = _opened.Exists(o => o.Payload is not null && o.Header.Generation > record.Header.Generation);
        bool isAffordable = !isOlder || MayTryOlder(record);
        return !isKnown && isAffordable;
    }

    private bool MayTryOlder(HeldRecord older) => !SkipsOlder && (triesOlder || RetirementRule.HasAttemptsToSpare(older));

    private RecoveryFailure Failure(AccountView now) => new(operation, _seen, now, [.. _failed], [.. _tooLarge]);

    /// <summary>Tries those records that were not tried yet, and are still wanted.</summary>
    private async Task TryAllAsync(SecretBytes utf8, Func<HeldRecord, bool> isWorthIt, CancellationToken cancellation)
    {
        foreach (HeldRecord record in _seen.ToTry.Where(IsLeft))
        {
            if (HasTriesLeft && isWorthIt(record) && IsWanted(record))
            {
                await TryAsync(record, utf8, cancellation).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Whether the record takes an attempt and was not looked at yet.</summary>
    private bool IsLeft(HeldRecord record) =>
        record.CanBeTried
        && !_failed.Exists(t => t.Record.IsSameAs(record))
        && !_opened.Exists(o => o.Header.IsSameAs(record.Header))
        && !_tooLarge.Exists(record.IsSameAs);

    private async Task TryAsync(HeldRecord record, SecretBytes utf8, CancellationToken cancellation)
    {
        RecoveryAttempt attempt;
        try
        {
            attempt = await StartAsync(record, utf8, cancellation).ConfigureAwait(false);
        }
        catch (OutOfMemoryException)
        {
            // A larger device may have made the record, or a thief. The secret may open another one.
            _tooLarge.Add(record);
            return;
        }

        bool isOpen = false;
        try
        {
            if (await attempt.FindAsync(cancellation).ConfigureAwait(false))
            {
                _opened.Add(new OpenedRecord(attempt));
                isOpen = true;
                ClientLog.Recovered(operation.Core.Log, attempt.Header.RecordId.ToString(), attempt.Header.Generation, attempt.Good);
            }
            else
            {
                _failed.Add(FailedAttempt.Of(attempt, query.View()));
            }
        }
        finally
        {
            if (!isOpen)
            {
                attempt.Dispose();
            }
        }
    }

    /// <summary>Nodes may have answered while the secret was stretched: what others tried there counts before this try does.</summary>
    private async Task<RecoveryAttempt> StartAsync(HeldRecord record, SecretBytes utf8, CancellationToken cancellation)
    {
        _ = new StageProgress(operation.Progress, CustodyStage.Stretching);
        using SecretBytes stretched = await StretchAsync(operation, utf8, record.Header.Kdf, cancellation).ConfigureAwait(false);
        return RecoveryAttempt.Start(operation, query.View().Find(record) ?? record, stretched);
    }
}
