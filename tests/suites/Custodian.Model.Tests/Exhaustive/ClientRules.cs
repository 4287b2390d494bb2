using Custodian.Client.Accounts;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// The counts on which the client's decisions depend. Tests replace them by wrong ones to see that the model finds the mistake.
/// </summary>
internal sealed record ClientRules
{
    /// <summary>Whether records are destroyed as soon as one node has their successor in effect.</summary>
    internal bool RetiresAtOnce { get; init; }

    internal Func<int, int, bool, int> ToActivate { get; init; } = Majority.ToActivate;

    /// <summary>Whether PENDING records are displaced in the same round in which the other nodes get their Deposit.</summary>
    internal bool DisplacesAtOnce { get; init; }

    /// <summary>Whether a recovery retires what is older, whatever key it holds.</summary>
    internal bool RetiresOtherKeys { get; init; }

    /// <summary>Whether a change gives up every record that its secret did not open.</summary>
    internal bool GivesUpUnopened { get; init; }

    /// <summary>Whether an unlock also makes the renewal that only the user may ask for.</summary>
    internal bool RenewsWithoutRequest { get; init; }

    /// <summary>Whether a recovery retires nothing below the quorum.</summary>
    internal bool LacksCure { get; init; }

    /// <summary>Whether a C# change goes on while the record that it replaces is PENDING at some node.</summary>
    internal bool DisplacesPresent { get; init; }

    /// <summary>Whether a browser tries a SUPERSEDED record first, unless held records link it to a newer one.</summary>
    internal bool NeedsEveryLink { get; init; }

    /// <summary>Whether all devices choose the same new secret.</summary>
    internal bool SharesNewSecret { get; init; }

    /// <summary>Whether the caller allows a partial enrolment.</summary>
    internal bool IsPartial { get; init; }

    /// <summary>Whether the C# client belongs to an account. It then makes a record with ceil((n+t)/2) nodes.</summary>
    internal bool IsOfAccount { get; init; }

    /// <summary>The letters of the devices that run the browser's client. N makes the next change in <see cref="Promises"/>.</summary>
    internal string Browsers { get; init; } = "";

    /// <summary>Whether a browser's app refuses every key but that of the record whose secret it was given.</summary>
    internal bool AcceptsOneKey { get; init; }

    /// <summary>See <see cref="Promises.AsksAll"/>.</summary>
    internal bool AsksAll { get; init; }
}
