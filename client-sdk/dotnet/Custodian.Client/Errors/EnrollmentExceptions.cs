using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <summary>
/// The nodes did not take the new record, and the former one is still there. The new one was deleted again at the nodes that could be
/// reached. The others may keep it, and a recovery with its secret may put it into effect. So after a change of the key, keep the former
/// key and the new one until a change or a recovery has succeeded.
/// </summary>
public sealed class EnrollmentRefusedException : CustodyException
{
    internal EnrollmentRefusedException(int needed, int stored, TimeSpan? retryAfter, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base($"{needed} nodes must store a new record and {stored} did: {Describe(nodes)}", nodes) => RetryAfter = retryAfter;

    private EnrollmentRefusedException(string message, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(message, nodes) => IsOfReplacedRecord = true;

    /// <inheritdoc cref="AccountDescription.BlockedAt"/>
    public ImmutableArray<NodeId> BlockedAt =>
        [
            .. Nodes
                .Where(n =>
                    n.Value == EnrolmentFlow.OtherOwner
                    || n.Value.Condition == NodeCondition.OutdatedSet
                    || DescribeAnswerCheck.HasLowThreshold(n.Value)
                )
                .Select(n => n.Key)
                .Order(),
        ];

    /// <summary>
    /// Whether this was the old secret: an earlier change to a new secret took effect, but was interrupted before it was finished. Some
    /// nodes have only the new record. Use the new secret: it recovers the key, and can be changed. If the key was changed as well, the new
    /// secret recovers the newer key, so keep this one until you know which of them is in use.
    /// </summary>
    public bool IsOfReplacedRecord { get; }

    /// <summary>
    /// Whether enough nodes took part for <see cref="CustodianClientOptions.AllowPartialEnrolment"/>. False if that option was set already.
    /// </summary>
    public bool IsEnoughForPartialEnrolment { get; internal init; }

    /// <summary>
    /// The time until the same call can succeed, if an interrupted enrolment or one of another device blocks this one. Otherwise null.
    /// </summary>
    public TimeSpan? RetryAfter { get; }

    /// <inheritdoc/>
    public override bool IsTransient => !IsOfReplacedRecord && (RetryAfter is not null || AnyTransient(Nodes));

    internal EnrollmentRefusedException OfReplacedRecord() =>
        new($"this is the old secret, and only the new one can change the record at every node: {Describe(Nodes)}", Nodes);
}

/// <summary>
/// The user has a record already, or may have one that the enrolment would destroy. <c>ChangeSecretAsync</c> and <c>ReplaceAsync</c> of
/// <see cref="CustodianClient"/> replace it: they prove that its owner wants that.
/// </summary>
public sealed class AlreadyEnrolledException : CustodyException
{
    internal AlreadyEnrolledException(
        RecordId record,
        ulong generation,
        bool isPending,
        IReadOnlyDictionary<NodeId, NodeOutcome> nodes,
        bool isInDoubt = false
    )
        : base(Text(record, generation, isPending, isInDoubt), nodes) =>
        (Record, Generation, IsPending, IsTransient) = (record, generation, isPending, isInDoubt);

    /// <summary>The record that is there.</summary>
    public RecordId Record { get; }

    /// <summary>Its generation.</summary>
    public ulong Generation { get; }

    /// <summary>
    /// Whether it is in effect at no node that answered: its enrolment was interrupted, or is going on. A recovery with its secret puts it
    /// into effect; <see cref="EnrollOptions.ReplacePending"/> displaces it for ever.
    /// </summary>
    public bool IsPending { get; }

    /// <summary>
    /// Whether this is uncertain, because some nodes do not answer. When they answer, either the record can be recovered, or the enrolment
    /// can go on.
    /// </summary>
    public override bool IsTransient { get; }

    private static string Text(RecordId record, ulong generation, bool isPending, bool isInDoubt) =>
        isInDoubt
            ? $"the user may have a record already, {record} of generation {generation}: nodes that could hold it do not answer"
            : $"the user has a record already, {record} of generation {generation}"
                + (isPending ? ", stored and not in effect yet: a recovery with its secret puts it into effect" : "");
}

/// <summary>
/// The owner key is not that of the record that the nodes hold: a change, on this or another device, has replaced the record since. Or
/// the key is not the one that a recovery sheet keeps.
/// </summary>
public sealed class OwnerKeyRejectedException : CustodyException
{
    internal OwnerKeyRejectedException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("the owner key is not that of the user's present record", nodes) { }

    private OwnerKeyRejectedException(string message)
        : base(message, NoNodes) { }

    internal static OwnerKeyRejectedException OfSheet() => new("the recovery sheet keeps another key, and only that key can delete it");
}

/// <summary>The user's secret cannot be used. Nothing was sent.</summary>
public sealed class UnsupportedSecretException : CustodyException
{
    internal UnsupportedSecretException(SecretProblem problem, string? text = null)
        : base(text ?? Text(problem), NoNodes) => Problem = problem;

    /// <summary>Why.</summary>
    public SecretProblem Problem { get; }

    /// <summary>
    /// Whether the secret is refused only because it is hard to type again or easy to guess:
    /// <see cref="CustodianClientOptions.AllowWeakSecret"/> takes it.
    /// </summary>
    public bool IsWeak => Problem is >= SecretProblem.HiddenCharacter and not SecretProblem.Public;

    private static string Text(SecretProblem problem) =>
        problem switch
        {
            SecretProblem.Empty => "the secret is empty",
            SecretProblem.UnpairedSurrogate => "the secret holds half of a character",
            SecretProblem.UnassignedCodePoint =>
                "the secret holds a character that this system does not know, and might read differently later",
            SecretProblem.NormalisationUnavailable =>
                "the secret is not plain ASCII, and this process cannot normalise it: .NET runs in invariant globalization mode or without ICU",
            SecretProblem.TooShort => $"the secret has fewer than {EasyGuess.ShortestLength} characters",
            SecretProblem.Sequence => "the secret is a sequence, which is guessed first",
            SecretProblem.Common => "the secret is one of the 1,000 commonest passwords",
            SecretProblem.Public => "the secret is the public text that a service uses in place of one",
            _ => "the secret cannot be used",
        };
}

/// <summary>The private key is too large for a record. Nothing was stored.</summary>
public sealed class KeyTooLargeException : CustodyException
{
    internal KeyTooLargeException(int excess)
        : base($"the key, its label and its content type are {excess} bytes too large for a record", NoNodes) => Excess = excess;

    /// <summary>By how many bytes key, label and content type together are too large. They fit up to about 63 KiB.</summary>
    public int Excess { get; }
}
