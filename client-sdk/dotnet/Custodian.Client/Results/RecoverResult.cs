using Custodian.Client.Enrolment;
using Custodian.Client.Recovery;
using Custodian.Client.Retirement;

namespace Custodian.Client;

/// <summary>A private key that was recovered. Dispose it after use: that zeroes every key in it.</summary>
public sealed class RecoverResult : IDisposable
{
    private readonly RecoveredKey _key;
    private readonly ImmutableArray<FormerOwnerKey> _formerOwners;

    /// <summary>Copies what the caller gets and what a change of the record needs.</summary>
    /// <param name="main">The record that counts.</param>
    /// <param name="others">The other records that the secret opened.</param>
    internal RecoverResult(OpenedRecord main, ImmutableArray<OpenedRecord> others)
    {
        Header = main.Header;
        OwnerKey = new SecretBytes(main.Attempt.Keys!.OwnerPrivateKey);
        Stretched = new SecretBytes(main.Attempt.Stretched.Span);
        _key = new RecoveredKey(main, others.Where(main.HasKeyOf));
        OtherKeys =
        [
            .. others
                .Where((o, i) => o.Payload is not null && !others.Take(i).Prepend(main).Any(o.HasKeyOf))
                .Select(o => new RecoveredKey(o, others.Where(other => other != o && other.HasKeyOf(o)))),
        ];
        _formerOwners =
        [
            .. others.Select(o => new FormerOwnerKey(o.Header.RecordId, o.Attempt.Keys!.OwnerPrivateKey)),
            .. others
                .Prepend(main)
                .SelectMany(o => o.Payload?.FormerOwners ?? [])
                .DistinctBy(f => f.Record)
                .Where(f => others.All(o => o.Header.RecordId != f.Record))
                .Select(f => new FormerOwnerKey(f.Record, f.PrivateKey)),
        ];
    }

    /// <summary>The private key, as it was enrolled.</summary>
    public SecretBytes PrivateKey => _key.PrivateKey;

    /// <summary>
    /// Other private keys that the same secret opens, newest first. Nearly always empty. A change of the key that failed, or was cut off,
    /// may have taken effect anyway: then the nodes keep the former key too, and <see cref="PrivateKey"/> is the newer one.
    /// <para>
    /// Keep them all until you know which one is in use. Then pass that one to <c>ReplaceAsync</c> of <see cref="CustodianClient"/>, with
    /// this result: it removes the others. Until then the nodes remove none, and <c>ChangeSecretAsync</c> and <c>RenewAsync</c> throw
    /// <see cref="SeveralKeysException"/>.
    /// </para>
    /// </summary>
    public ImmutableArray<RecoveredKey> OtherKeys { get; }

    /// <summary>
    /// The other records that may hold another key, newest first. Nearly always empty. No recovery removes them, and a change is refused
    /// until the user names the key to keep. <see cref="SettlementReport.Leftovers"/> also knows the answers of slow nodes.
    /// </summary>
    public ImmutableArray<LeftoverRecord> Leftovers { get; init; } = [];

    /// <summary>The owner key, 32 bytes: see <see cref="EnrollResult.OwnerKey"/>.</summary>
    public SecretBytes OwnerKey { get; }

    /// <summary>The user's name for the key.</summary>
    public string Label => _key.Label;

    /// <summary>A media type that says how to read the key.</summary>
    public string ContentType => _key.ContentType;

    /// <summary>The record that the secret opened.</summary>
    public RecordSummary Record => _key.Record;

    /// <summary>
    /// Whether the secret was that of an older record: a change of the secret was interrupted. Make it again with the same new
    /// secret, unless <see cref="NewerRecordError"/> is set.
    /// </summary>
    public required bool IsOlderRecord { get; init; }

    /// <summary>
    /// Why the secret could not be tried at a newer record: <see cref="LockedException"/> if a delay runs there, else <see
    /// cref="TooFewNodesException"/>, <see cref="TokenRejectedException"/> or <see cref="TooLittleMemoryException"/>. Null if there is no
    /// such record. The newer record may open with the same secret and hold a newer key. Change nothing now, and recover again when it can
    /// be tried.
    /// </summary>
    public required CustodyException? NewerRecordError { get; init; }

    /// <summary>
    /// Whether the nodes keep an older record that the secret did not open, and that may hold another key. Nearly always false. A change of
    /// key and secret that was reported as failed may have taken effect anyway. If <see cref="PrivateKey"/> opens nothing, recover
    /// with the former secret. The record is among the <see cref="Leftovers"/>.
    /// </summary>
    public bool HasFormerRecord { get; init; }

    /// <summary>
    /// Whether the secret also opens a record that this version of the SDK cannot read. Nearly always false. A later version may have made
    /// it on another device, for a newer key. So update the app before you change anything. Until then, <c>ChangeSecretAsync</c> and
    /// <c>RenewAsync</c> of <see cref="CustodianClient"/> throw <see cref="DamagedRecordException"/>. If an update does not help, pass the
    /// key to keep to <c>ReplaceAsync</c>: that removes the unreadable record.
    /// </summary>
    public bool HasUnreadableRecord { get; init; }

    /// <summary>How each node had fared when the key was recovered; <see cref="Settlement"/> knows about the slower ones.</summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>
    /// Attempts at the record, since the last recovery, that this client did not make; only nodes with some. Someone else was guessing, or
    /// it was the user on another device. The confirmations now erase the count. <see cref="SettlementReport.ForeignAttempts"/> has those
    /// of slower nodes too.
    /// </summary>
    public required IReadOnlyDictionary<NodeId, int> ForeignAttempts { get; init; }

    /// <summary>
    /// Nodes that answered and lack the record: they were set up again, were down when it was made, or joined the set since. The more there
    /// are, the fewer others may fail. <see cref="CustodianClient.RenewAsync"/> gives them a share again.
    /// </summary>
    public required ImmutableArray<NodeId> MissingAt { get; init; }

    /// <summary>
    /// Goes on after the caller has the key. It reads late answers, finds faulty nodes, gives the attempts back, and removes the remains of
    /// an interrupted change. It never fails, and a caller may await it. If the process ends before, the attempts stay used up until the
    /// next recovery.
    /// </summary>
    public required Task<SettlementReport> Settlement { get; init; }

    internal Header Header { get; }

    /// <summary>The user's secret as it was stretched for the record. Tells whether another text is the same secret.</summary>
    internal SecretBytes Stretched { get; }

    /// <summary>As <see cref="NewerRecordError"/>, for an older record. It explains why a change is refused.</summary>
    internal CustodyException? OlderRecordError { get; init; }

    /// <summary>The results of the secret at the records, this one included.</summary>
    internal ImmutableArray<RecordTry> Tries { get; init; } = [];

    /// <summary>The records that were held when the key was recovered.</summary>
    internal ImmutableArray<Header> Held { get; init; } = [];

    /// <summary>The records that the secret opened, and those that their envelopes name.</summary>
    internal ImmutableArray<RecordId> Opened =>
        [.. Tries.Where(t => t.Result != TryResult.NotOpened).SelectMany(t => t.Names.Add(t.Record.RecordId))];

    /// <summary>
    /// Throws if a change that starts from this result could destroy a key that the user has not given up. Call it before
    /// <c>ReplaceAsync</c> of <see cref="CustodianClient"/>, which assumes that the user has chosen the key that you pass, and destroys
    /// every other record that the secret opened.
    /// </summary>
    /// <param name="chosenKey">The key that the user has explicitly chosen to keep; null if they were not asked.</param>
    /// <exception cref="SeveralKeysException">
    /// The secret opened several keys, and the user has chosen none of them. Without <paramref name="chosenKey"/>, it is also thrown if the
    /// secret opened a record that cannot be read, or could not be tried at a newer record.
    /// </exception>
    public void ThrowIfChangeMayLoseKey(SecretBytes? chosenKey = null)
    {
        bool isOneOfThemChosen = chosenKey is not null && Find(chosenKey.Span) is not null;
        bool losesKnownKey = !OtherKeys.IsEmpty && !isOneOfThemChosen;

        bool hasUntriedNewerRecord = Leftovers.Any(other => other is { IsNewer: true, Reason: LeftoverReason.NotTried });
        bool mayLoseUnknownKey = chosenKey is null && (HasUnreadableRecord || hasUntriedNewerRecord);

        if (losesKnownKey || mayLoseUnknownKey)
        {
            throw new SeveralKeysException(1 + OtherKeys.Length, Leftovers, Nodes);
        }
    }

    /// <summary>Zeroes the keys. The settlement goes on.</summary>
    public void Dispose()
    {
        _key.Dispose();
        OwnerKey.Dispose();
        Stretched.Dispose();
        foreach (IDisposable key in OtherKeys.Concat<IDisposable>(_formerOwners))
        {
            key.Dispose();
        }
    }

    /// <summary>That of the recovered keys which has these bytes; null if none has.</summary>
    internal RecoveredKey? Find(ReadOnlySpan<byte> key)
    {
        foreach (RecoveredKey recovered in OtherKeys.Prepend(_key))
        {
            if (recovered.PrivateKey.FixedTimeEquals(key))
            {
                return recovered;
            }
        }

        return null;
    }

    /// <summary>The recovered key that a record is known to hold; null if its key is unknown.</summary>
    internal SecretBytes? KeyOf(RecordId record) => OtherKeys.Prepend(_key).FirstOrDefault(key => key.KeptIn.Contains(record))?.PrivateKey;

    /// <summary>Whether the recovery gave a record's owner key.</summary>
    internal bool Owns(Header record)
    {
        using OwnerKeyRing owners = Owners();
        return owners.Has(record);
    }

    /// <summary>The keys that can sign for a change of the record, as copies.</summary>
    internal OwnerKeyRing Owners() => OwnerKeyRing.Of(Header, OwnerKey, _formerOwners);
}
