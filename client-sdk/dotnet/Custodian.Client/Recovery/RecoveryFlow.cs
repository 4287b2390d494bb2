using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using Custodian.Client.Transport;

namespace Custodian.Client.Recovery;

/// <summary>
/// Recover (protocol.md section 14): tries the secret at every record that is held, the chosen one first. There are several only after a
/// change that was interrupted. A change of the key can keep the secret, which then opens records with different keys.
/// </summary>
/// <param name="operation">Sends the calls to the nodes, for one user.</param>
/// <param name="query">The nodes' answers to Describe. Slow nodes may still add theirs.</param>
/// <param name="triesOlder">Whether an older record is tried after a newer one has opened, however few attempts it has left.</param>
internal sealed class RecoveryFlow(Operation operation, AccountQuery query, bool triesOlder)
{
    /// <summary>
    /// The most records at which one recovery tries the secret. Each try costs an Argon2id run and an attempt. An interrupted change leaves
    /// two records, but lying nodes could show more.
    /// </summary>
    private const int MostRecordsTried = 4;

    private readonly List<FailedAttempt> _failed = [];
    private readonly List<OpenedRecord> _opened = [];
    private readonly List<HeldRecord> _tooLarge = [];
    private AccountView _seen = query.View();

    /// <summary>Whether no older record is tried after a newer one has opened, however many attempts it has left.</summary>
    internal bool SkipsOlder { get; init; }

    /// <summary>Whether a threshold of nodes has counted the secret as a wrong attempt at some record.</summary>
    internal bool IsCounted => _failed.Exists(t => t.IsComplete);

    private bool HasKey => _opened.Exists(o => o.Payload is not null);

    private bool HasTriesLeft => _failed.Count + _opened.Count < MostRecordsTried;

    /// <summary>
    /// The records that the secret opens, newest first; empty if it opens none. The caller must have the nodes reset their attempt
    /// counters.
    /// </summary>
    /// <exception cref="OperationCanceledException">Cancelled. Attempts that were sent stay charged until the next recovery.</exception>
    internal Task<ImmutableArray<OpenedRecord>> RunAsync(SecretBytes utf8, CancellationToken cancellation) =>
        CollectAsync(async () =>
        {
            await TryAllAsync(utf8, _seen.IsCredible, cancellation).ConfigureAwait(false);

            // If no key was found and slow nodes could hold another record, the recovery waits for them. Only then does it call the secret
            // wrong, or try it at a record that a few lying nodes could have invented.
            if (!HasKey && query.View().CouldHideARecord())
            {
                await query.CompleteAsync(cancellation).ConfigureAwait(false);
            }

            _seen = query.View();
            await TryAllAsync(utf8, r => !HasKey || _seen.IsCredible(r), cancellation).ConfigureAwait(false);
        });

    /// <summary>Like <see cref="RunAsync"/>, but tries the secret only at the given records.</summary>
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
    /// <param name="opened">The record that the secret opened.</param>
    /// <param name="isNewer">True to ask about the records that are newer than the opened record; false for the older records.</param>
    internal CustodyException? ExplainUntried(AccountView now, Header opened, bool isNewer)
    {
        // Records that were skipped because of the limit on tries are not reported. Every recovery would skip them again, so their error
        // would block changes for ever.
        IEnumerable<HeldRecord> left = HasTriesLeft ? now.ToTry.Where(IsUntried) : [];
        return Failure(now).ExplainUntried(left, r => IsWanted(r) && (r.Header.Generation > opened.Generation) == isNewer);
    }

    internal static Task<SecretBytes> StretchAsync(
        Operation operation,
        SecretBytes utf8,
        StretchParameters kdf,
        CancellationToken cancellation
    ) => Task.Run(() => operation.Core.Stretch(utf8, kdf, cancellation), cancellation);

    private async Task<ImmutableArray<OpenedRecord>> CollectAsync(Func<Task> tries)
    {
        try
        {
            await tries().ConfigureAwait(false);
        }
        catch (Exception cut) when (HasKey)
        {
            // A key is already recovered, so a failure at a further record is only logged. ExplainUntried reports the records that were not
            // tried.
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
    /// Whether the secret should still be tried at a record. It is skipped if an opened record lists it as holding the same key, or if it
    /// is older than an opened record and its attempts should be saved.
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

    /// <summary>Tries the secret at each selected record that was not tried yet, up to the limit on tries.</summary>
    private async Task TryAllAsync(SecretBytes utf8, Func<HeldRecord, bool> isWorthIt, CancellationToken cancellation)
    {
        foreach (HeldRecord record in _seen.ToTry.Where(IsUntried))
        {
            if (HasTriesLeft && isWorthIt(record) && IsWanted(record))
            {
                await TryAsync(record, utf8, cancellation).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Whether the record accepts an attempt now, and this recovery has not tried it yet.</summary>
    private bool IsUntried(HeldRecord record) =>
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
            // The record's Argon2id parameters need more memory than this device has. A larger device or a thief may have made it. It is
            // skipped, because the secret may open another record.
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

    /// <summary>
    /// Stretches the secret, and sends the attempt. It uses the newest answers to Describe, so that other devices' attempts are also known
    /// for nodes that answered during the stretching.
    /// </summary>
    private async Task<RecoveryAttempt> StartAsync(HeldRecord record, SecretBytes utf8, CancellationToken cancellation)
    {
        _ = new StageProgress(operation.Progress, CustodyStage.Stretching);
        using SecretBytes stretched = await StretchAsync(operation, utf8, record.Header.Kdf, cancellation).ConfigureAwait(false);
        return RecoveryAttempt.Start(operation, query.View().Find(record) ?? record, stretched);
    }
}
