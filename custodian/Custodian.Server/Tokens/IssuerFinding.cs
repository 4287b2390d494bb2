namespace Custodian.Server.Tokens;

/// <summary>How well an issuer meets a need.</summary>
internal enum IssuerFitness
{
    /// <summary>As it should be.</summary>
    Good,

    /// <summary>Only a real login shows whether it works.</summary>
    Unsure,

    /// <summary>Nobody can log in.</summary>
    Unfit,
}

/// <summary>One requirement of a server for an issuer, and what <c>doctor</c> found.</summary>
internal sealed record IssuerFinding(string Needed, string Found, IssuerFitness Fitness)
{
    /// <summary>The fitness as <c>doctor</c> prints it.</summary>
    internal string Word =>
        Fitness switch
        {
            IssuerFitness.Good => "ok",
            IssuerFitness.Unsure => "unsure",
            _ => "UNFIT",
        };

    /// <summary>
    /// A problem with the issuers of existing accounts. The operator may have dropped one on purpose, so it fails no check.
    /// </summary>
    internal static IssuerFinding OfAccounts(string problem) => new("an issuer for all accounts", problem, IssuerFitness.Unsure);

    /// <summary>A provider's text for a terminal: at most 200 characters, none of them a control character.</summary>
    internal static string Printable(string? text) => string.Concat((text ?? "").Where(c => !char.IsControl(c)).Take(200));
}
