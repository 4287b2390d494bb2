namespace Custodian.Model.Tests.Guesses;

/// <summary>
/// Who has the answer to a request. The search decides only at the first answer whether the thief or the user has sent it. So the thief
/// knows every attempt_id and point of the user, even before the node does.
/// </summary>
internal enum Receiver
{
    Nobody,
    Thief,

    /// <summary>The user has recovered the key, and has signed a Confirm. It is on its way, or held back.</summary>
    User,

    /// <summary>That Confirm has reached the node at least once, whatever the node made of it.</summary>
    UserWhoConfirmed,
}

/// <summary>An Evaluate that the node has let through to its HSM, together with its resends. No rule sees this.</summary>
/// <param name="Attempt">The number of its attempt_id.</param>
/// <param name="Point">The number of its blinded point.</param>
/// <param name="Sequence">The sequence in the node's answer.</param>
internal sealed record Grant(ClientRecord Record, byte Attempt, byte Point, ulong Sequence = 0)
{
    /// <summary>How many of its requests are between the charge and the end of the HSM's work.</summary>
    internal int AtHsm { get; init; }

    internal Receiver Receiver { get; init; }

    internal bool IsOfUser => Receiver is Receiver.User or Receiver.UserWhoConfirmed;

    internal AttemptId AttemptId => AttemptId.Read([Attempt, .. new byte[AttemptId.Size - 1]]);

    internal EvaluateCall Call => new(Record.Id, AttemptId, (byte[])[Point, .. new byte[SHA256.HashSizeInBytes - 1]]);

    public override string ToString() => $"attempt {Attempt} with point {Point} at record {Record.Header.Generation}";
}
