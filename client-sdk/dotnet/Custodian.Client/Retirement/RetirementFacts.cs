using Custodian.Client.Accounts;

namespace Custodian.Client.Retirement;

/// <summary>The operation that wants to destroy records.</summary>
internal enum RetirementGoal
{
    /// <summary>A recovery or a check, which tidies up after an interrupted change.</summary>
    Recovery,

    /// <summary>The user has asked to remove certain records that an interrupted change has left.</summary>
    Removal,

    /// <summary>A change or a renewal: a new record takes the place of all others.</summary>
    Change,

    /// <summary>A change that leaves the present record beside the new one.</summary>
    ChangeKeepingFormer,

    /// <summary>A deletion of the account.</summary>
    Deletion,
}

/// <summary>The result of trying a secret at a record.</summary>
internal enum TryResult
{
    /// <summary>The record did not open. This proves nothing about its key.</summary>
    NotOpened,

    /// <summary>The record opened, and its envelope cannot be read.</summary>
    Unreadable,

    /// <summary>The record holds another key.</summary>
    OtherKey,

    /// <summary>The record holds the key of the present record, or the key that a change stores.</summary>
    SameKey,
}

/// <summary>A try of a secret at a record. Holds no secret.</summary>
/// <param name="Record">The record.</param>
/// <param name="Result">How the try ended.</param>
/// <param name="Names">
/// The earlier records that hold the same key, from <c>same_key</c> in the record's envelope; empty if the envelope was not read.
/// </param>
internal sealed record RecordTry(Header Record, TryResult Result, ImmutableArray<RecordId> Names);

/// <summary>Everything on which <see cref="RetirementRule"/> decides. Holds no secret.</summary>
/// <param name="Goal">The operation.</param>
/// <param name="View">The account as the nodes showed it last. For a change: after the recovery, and before the first Deposit.</param>
/// <param name="Present">The record that the secret opened, or whose owner key was given.</param>
internal sealed record RetirementFacts(RetirementGoal Goal, AccountView View, Header Present)
{
    /// <summary>The results of trying secrets at the user's records so far.</summary>
    internal ImmutableArray<RecordTry> Tries { get; init; } = [];

    /// <summary>The records that the user has agreed to destroy, whichever keys they hold.</summary>
    internal ImmutableArray<RecordId> GivenUp { get; init; } = [];

    /// <summary>Tells whether the client has a record's owner key.</summary>
    internal Func<Header, bool> Owns { get; init; } = _ => false;

    /// <summary>
    /// The number of nodes and the threshold of the record that is to stay: the new one of a change, else the present one.
    /// </summary>
    internal (int Nodes, int Threshold) Size { get; init; } = (Present.Participants.Length, Present.Threshold);

    /// <summary>
    /// The nodes that report the surviving record as ACTIVE: the new record of a change, else the present record. Empty before the Confirm
    /// or Activate calls.
    /// </summary>
    internal ImmutableArray<NodeId> Active { get; init; } = [];

    /// <summary>The nodes that have stored the new record of a change, or may have.</summary>
    internal ImmutableArray<NodeId> Stored { get; init; } = [];

    /// <summary>
    /// Every record that any node shows, except the present record. Comparing ids is enough, because a client never makes two headers with
    /// the same record_id.
    /// </summary>
    internal IEnumerable<HeldRecord> Others => RecordChoice.Shown(View.Nodes).Where(r => r.Header.RecordId != Present.RecordId);

    /// <summary>
    /// Whether trying a secret had this result at the record, or at another record whose envelope lists it as holding the same key.
    /// </summary>
    internal bool IsKnownAs(TryResult result, Header record) =>
        Tries.Any(t => t.Result == result && (t.Record.IsSameAs(record) || t.Names.Contains(record.RecordId)));

    /// <summary>A copy of these facts in which the user has chosen the key to keep, so that every other record may be destroyed.</summary>
    internal RetirementFacts NamingTheKey() => this with { GivenUp = [.. Others.Select(r => r.Header.RecordId)] };

    /// <summary>
    /// Whether a quorum of nodes has the surviving record ACTIVE. From then on, no enrolment can withdraw or displace it.
    /// </summary>
    internal bool IsInEffect => Active.Length >= Majority.ToRetire(Size.Nodes, Size.Threshold);

    /// <summary>A copy of these facts without the records that the given calls have destroyed.</summary>
    internal RetirementFacts After(ImmutableArray<DestructiveCall> done) =>
        this with
        {
            View = View with { Nodes = [.. View.Nodes.Select(v => v with { Live = v.Live.RemoveAll(s => done.Any(c => c.Destroys(s))) })] },
        };

    /// <summary>
    /// A copy of these facts in which <see cref="Active"/> comes from the nodes' answers to Describe, for callers that have no answers to
    /// Confirm.
    /// </summary>
    internal RetirementFacts ActiveAsShown() =>
        this with
        {
            Active =
            [
                .. View.Nodes.Where(n => n.InState(Protocol.Wire.RecordState.Active)?.Header.IsSameAs(Present) == true).Select(n => n.Node),
            ],
        };
}
