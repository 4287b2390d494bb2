namespace Custodian.Client;

/// <summary>
/// How a key is enrolled. Label and content type are encrypted with the key. A change after a recovery keeps them if they are not set and
/// the key stays the same. An owner key cannot read them, so set them again when you replace a record with that alone.
/// </summary>
public sealed record EnrollOptions
{
    private readonly bool _isLabelSet;
    private readonly bool _isContentTypeSet;

    /// <summary>The user's name for the key. Default empty.</summary>
    public string Label
    {
        get;
        init => (field, _isLabelSet) = (value, true);
    } = "";

    /// <summary>A media type that says how to read the key. Default <c>application/octet-stream</c>.</summary>
    public string ContentType
    {
        get;
        init => (field, _isContentTypeSet) = (value, true);
    } = "application/octet-stream";

    /// <summary>
    /// How many wrong secrets in a row the record takes before every node refuses, 1..100. Default null:
    /// <see cref="CustodianClientOptions.MaxAttempts"/> says.
    /// </summary>
    public int? MaxAttempts { get; init; }

    /// <summary>
    /// For a first enrolment: whether it may displace the record of an earlier enrolment that was interrupted before any node put it into
    /// effect. Until then, the secret of that record recovers its key. Afterwards nothing does. Default false: <see
    /// cref="AlreadyEnrolledException"/>.
    /// <para>
    /// Set it only when no other device of the user is still enrolling. If one is just putting its record into effect, that record may end
    /// in effect at too few nodes. Nothing recovers it then, and no enrolment displaces it, until the operators of those nodes destroy it.
    /// </para>
    /// </summary>
    public bool ReplacePending { get; init; }

    /// <summary>
    /// For a change after a recovery: whether the user has named this key as the one to keep. The change then removes every other record,
    /// and any key in it is lost: show <see cref="RecoverResult.Leftovers"/> first. Default false: <see cref="SeveralKeysException"/>, while
    /// another record may hold another key. A change with an owner key alone always removes the other records.
    /// </summary>
    public bool RemoveOtherRecords { get; init; }

    /// <summary>
    /// For a change of the key: whether the replaced record stays beside the new one. Use it if the app needs the former key until it has
    /// moved its data to the new one, as after a theft. Then call <see cref="CustodianClient.RetireAsync"/> at once: until then, the former
    /// secret and owner key can still replace or delete the new key. If both records hold the same key, the next recovery retires the
    /// former one. Default false.
    /// </summary>
    public bool KeepFormerRecord { get; init; }

    /// <summary>Why the change keeps both the key and the secret; null if it is no renewal.</summary>
    internal RenewalCause? Renewal { get; init; }

    /// <summary>Whether the user has not asked for this renewal. It then needs the consent of the renewal rule, and every present node.</summary>
    internal bool IsUnasked => Renewal is RenewalCause.Due or RenewalCause.FailedDeposit;

    /// <summary>Gets the new record before its first Deposit, so that the caller can finish it after a failure.</summary>
    internal Action<RecordId>? BeforeDeposit { get; init; }

    /// <summary>
    /// For a change with an owner key that was decrypted with the key to store, which proves that the replaced record holds this key. If
    /// the change is interrupted, the next recovery may then retire that record.
    /// </summary>
    internal bool IsSameKey { get; init; }

    /// <summary>A copy that has these in the place of a label or a content type that is not set.</summary>
    internal EnrollOptions CompletedFrom(string label, string contentType) =>
        this with
        {
            Label = _isLabelSet ? Label : label,
            ContentType = _isContentTypeSet ? ContentType : contentType,
        };
}

/// <summary>Why a key is stored again under the same secret.</summary>
internal enum RenewalCause
{
    /// <summary>The user or the app has asked for it.</summary>
    Request,

    /// <summary>The last recovery has found that it may be due.</summary>
    Due,

    /// <summary>This device made the present record, and so knows that a node has missed it.</summary>
    FailedDeposit,
}
