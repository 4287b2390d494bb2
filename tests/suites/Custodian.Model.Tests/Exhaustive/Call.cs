namespace Custodian.Model.Tests.Exhaustive;

internal enum CallKind
{
    Describe,
    Prepare,
    Deposit,
    Activate,
    Evaluate,
    Confirm,
    Retire,
    Delete,
}

/// <summary>A call as a client sends it.</summary>
/// <param name="Kind">The kind of call.</param>
/// <param name="Record">The record acted on.</param>
/// <param name="Under">The record whose owner key signs a Retire or the replacement of a Deposit.</param>
/// <param name="Displaced">The PENDING record that a Deposit names as displaced.</param>
/// <param name="Believed">The record's state that a signed Delete names.</param>
/// <param name="Attempt">The attempt of an Evaluate or a Confirm.</param>
/// <param name="Sequence">The sequence that a Confirm names.</param>
internal sealed record Call(
    CallKind Kind,
    ModelRecord? Record = null,
    ModelRecord? Under = null,
    ModelRecord? Displaced = null,
    RecordState Believed = default,
    string? Attempt = null,
    ulong Sequence = 0
)
{
    public override string ToString() =>
        $"{Kind} {Record}{(Under is null ? "" : $" under the key of {Under}")}{(Displaced is null ? "" : $", displacing {Displaced}")}"
        + $"{(Believed == default ? "" : $" as {Believed}")}{(Sequence == 0 ? "" : $" of attempt {Sequence}")}".TrimEnd();
}

/// <summary>A node's response.</summary>
/// <param name="Refused">The reason of a refusal; null for an answer.</param>
/// <param name="State">The record's state, if the answer has one.</param>
/// <param name="Sequence">The sequence of an Evaluate.</param>
/// <param name="Shown">The number of the account that a Describe shows.</param>
internal sealed record Reply(RefusalReason? Refused, RecordState State = default, ulong Sequence = 0, int Shown = -1);
