using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Recovery;

/// <summary>
/// Recover (protocol.md section 14): tries the secret at every record that is held, the chosen one first. There are several only after a
/// change that was interrupted. A change of the key can keep the secret, which then opens records with different keys.
/// </summary>
internal sealed class RecoveryFlow(Operation operation, AccountQuery query)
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

    /// <summary>Whether enough nodes evaluated the secret at some record: they have counted it as wrong.</summary>
    internal bool IsCounted => _failed.Exists(t => t.IsComplete);

    /// <summary>The records at which the secret was tried.</summary>
    internal ImmutableArray<Header> Tried => [.. _opened.Select(o => o.Header), .. _failed.Select(f => f.Record.Header)];

    private bool HasKey => _opened.Exists(o => o.Payload is not null);

    /// <summary>The records that the secret opens, newest first, for the caller to settle; empty if it opens none.</summary>
    /// <exception cref="OperationCanceledException">Cancelled. Attempts that were sent stay charged until the next recovery.</exception>
    internal async Task<ImmutableArray<OpenedRecord>> RunAsync(SecretBytes utf8, CancellationToken cancellation)
    {
        try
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

    /// <summary>Why the secret opened no record.</summary>
    /// <param name="now">The account as the nodes show it after the tries.</param>
    internal CustodyException Explain(AccountView now) => Failure(now).Explain();

    /// <summary>
    /// Why the secret, which opened a record, could not be tried at a newer or an older one that may hold another key; null if there is
    /// none, or it is exhausted.
    /// </summary>
    /// <param name="now">The account as the nodes show it after the tries.</param>
    /// <param name="opened">The record that it opened.</param>
    /// <param name="isNewer">Whether the newer ones are meant.</param>
    internal CustodyException? ExplainUntried(AccountView now, Header opened, bool isNewer)
    {
        // After the most tries, the next recovery would leave the same records out. So they must not stop changes for ever.
        bool isFull = _failed.Count + _opened.Count >= MostAttempts;
        IEnumerable<HeldRecord> left = isFull ? [] : now.ToTry.Where(IsLeft);
        return Failure(now).ExplainUntried(left, r => !IsKnownToHoldTheSame(r) && r.Header.Generation > opened.Generation == isNewer);
    }

    /// <summary>
    /// Finds the records that must not be retired when another takes effect, since they may hold the only copy of another key. The others
    /// hold the same key, have another secret, or can never be opened again.
    /// </summary>
    /// <param name="main">The record that takes effect.</param>
    /// <param name="before">The account as the nodes showed it before any Confirm.</param>
    /// <returns>Reads the account as the nodes show it, then or later. Works after the opened records were disposed.</returns>
    internal Func<AccountView, ImmutableArray<Header>> SparedBeside(OpenedRecord main, AccountView before)
    {
        ImmutableArray<Header> sameKey = [.. _opened.Where(o => o == main || o.HasKeyOf(main)).Select(o => o.Header)];

        // Later answers do not count here: a slow node may show the record in effect only because this recovery confirmed it.
        bool wasInEffect = WasInEffect(before, main.Header);
        return now => [.. RecordChoice.Shown(now.Nodes).Where(r => !MayBeRetired(now, r, sameKey, wasInEffect)).Select(r => r.Header)];
    }

    internal static Task<SecretBytes> StretchAsync(
        Operation operation,
        SecretBytes utf8,
        StretchParameters kdf,
        CancellationToken cancellation
    ) => Task.Run(() => operation.Core.Options.Stretch(utf8, kdf, cancellation), cancellation);

    private bool MayBeRetired(AccountView now, HeldRecord record, ImmutableArray<Header> sameKey, bool wasInEffect) =>
        _opened.Exists(o => o.Header.IsSameAs(record.Header))
            ? sameKey.Any(record.Header.IsSameAs)
            : IsKnownToHoldTheSame(record)
                || (HasAnotherSecret(record) && wasInEffect)
                || now.IsExhausted(record)
                || !now.CouldBeHeld(record);

    private bool HasAnotherSecret(HeldRecord record) => _failed.Exists(t => t.ProvesAnotherSecret && t.Record.IsSameAs(record));

    /// <summary>
    /// Whether the change to this record had come so far that it removed the former one. If not, the app was perhaps told that the change
    /// failed, and went on with the former key. Then this recovery puts the record into effect, and the next one removes the former.
    /// </summary>
    private static bool WasInEffect(AccountView now, Header record) =>
        RecordChoice.Shown(now.Nodes).Where(r => r.Header.IsSameAs(record)).Sum(r => r.Reports.Count(s => s.State == WireState.Active))
        >= Majority.ToRetire(record.Participants.Length, record.Threshold);

    /// <summary>Whether a record that opened says that this older one holds the same key.</summary>
    private bool IsKnownToHoldTheSame(HeldRecord record) =>
        _opened.Exists(o => o.Payload?.SameKey.Contains(record.Header.RecordId) == true);

    private RecoveryFailure Failure(AccountView now) => new(operation, _seen, now, [.. _failed], [.. _tooLarge]);

    /// <summary>Tries those records that were not tried yet, and do not hold a key that is there already.</summary>
    private async Task TryAllAsync(SecretBytes utf8, Func<HeldRecord, bool> isWorthIt, CancellationToken cancellation)
    {
        foreach (HeldRecord record in _seen.ToTry.Where(IsLeft))
        {
            if (_failed.Count + _opened.Count < MostAttempts && isWorthIt(record) && !IsKnownToHoldTheSame(record))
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
