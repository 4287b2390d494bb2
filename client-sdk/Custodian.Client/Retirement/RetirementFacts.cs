using Custodian.Client.Accounts;

namespace Custodian.Client.Retirement;

/// <summary>The operation that wants to destroy records.</summary>
internal enum RetirementGoal
{
    /// <summary>A recovery or a check, which tidies up after an interrupted change.</summary>
    Recovery,

    /// <summary>The user has asked to remove the records that are given up.</summary>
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
/// <param name="Names">The records that its envelope names in <c>same_key</c>; empty if it was not read.</param>
internal sealed record RecordTry(Header Record, TryResult Result, ImmutableArray<RecordId> Names);

/// <summary>Everything on which <see cref="RetirementRule"/> decides. Holds no secret.</summary>
/// <param name="Goal">The operation.</param>
/// <param name="View">The account as the nodes showed it last. For a change: after the recovery, and before the first Deposit.</param>
/// <param name="Present">The record that the secret opened, or whose owner key was given.</param>
internal sealed record RetirementFacts(RetirementGoal Goal, AccountView View, Header Present)
{
    /// <summary>The tries so far, with any secret.</summary>
    internal ImmutableArray<RecordTry> Tries { get; init; } = [];

    /// <summary>The records that the user gives up, whichever keys they hold.</summary>
    internal ImmutableArray<RecordId> GivenUp { get; init; } = [];

    /// <summary>Tells whether the client has a record's owner key.</summary>
    internal Func<Header, bool> Owns { get; init; } = _ => false;

    /// <summary>
    /// The number of nodes and the threshold of the record that is to stay: the new one of a change, else the present one.
    /// </summary>
    internal (int Nodes, int Threshold) Size { get; init; } = (Present.Participants.Length, Present.Threshold);

    /// <summary>The nodes that have said that this record is ACTIVE. Empty before the Confirms or Activates.</summary>
    internal ImmutableArray<NodeId> Active { get; init; } = [];

    /// <summary>The nodes that have stored the new record of a change, or may have.</summary>
    internal ImmutableArray<NodeId> Stored { get; init; } = [];

    /// <summary>Every record that a node shows, but the present one. A client makes one header for a record_id.</summary>
    internal IEnumerable<HeldRecord> Others => RecordChoice.Shown(View.Nodes).Where(r => r.Header.RecordId != Present.RecordId);

    /// <summary>Whether a record opened with this result, or one that did so names it.</summary>
    internal bool IsKnownAs(TryResult result, Header record) =>
        Tries.Any(t => t.Result == result && (t.Record.IsSameAs(record) || t.Names.Contains(record.RecordId)));

    /// <summary>The same after the user has named the key to keep: every other record is given up.</summary>
    internal RetirementFacts NamingTheKey() => this with { GivenUp = [.. Others.Select(r => r.Header.RecordId)] };

    /// <summary>Whether so many nodes have the record that is to stay ACTIVE that no enrolment can withdraw or displace it.</summary>
    internal bool IsInEffect => Active.Length >= Majority.ToRetire(Size.Nodes, Size.Threshold);

    /// <summary>The same without the records that these calls have destroyed.</summary>
    internal RetirementFacts After(ImmutableArray<DestructiveCall> done) =>
        this with
        {
            View = View with { Nodes = [.. View.Nodes.Select(v => v with { Live = v.Live.RemoveAll(s => done.Any(c => c.Destroys(s))) })] },
        };

    /// <summary>The same without any Confirm: the present record is in effect where the nodes show it so.</summary>
    internal RetirementFacts ActiveAsShown() =>
        this with
        {
            Active =
            [
                .. View.Nodes.Where(n => n.InState(Protocol.Wire.RecordState.Active)?.Header.IsSameAs(Present) == true).Select(n => n.Node),
            ],
        };
}
