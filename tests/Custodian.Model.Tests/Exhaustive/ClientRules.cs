using Custodian.Client.Accounts;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// The counts on which the client's decisions depend. Tests replace them by wrong ones to see that the model finds the mistake.
/// </summary>
internal sealed record ClientRules
{
    internal Func<int, int, int> ToRetire { get; init; } = Majority.ToRetire;

    internal Func<int, int, bool, int> ToActivate { get; init; } = Majority.ToActivate;

    /// <summary>Whether PENDING records are displaced in the same round in which the other nodes get their Deposit.</summary>
    internal bool DisplacesAtOnce { get; init; }

    /// <summary>Whether a recovery retires what is older, whatever key it holds.</summary>
    internal bool RetiresOtherKeys { get; init; }

    /// <summary>Whether the caller allows a partial enrolment.</summary>
    internal bool IsPartial { get; init; }

    /// <summary>See <see cref="Promises.AsksAll"/>.</summary>
    internal bool AsksAll { get; init; }
}
