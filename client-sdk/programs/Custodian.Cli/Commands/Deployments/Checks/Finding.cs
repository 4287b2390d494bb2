namespace Custodian.Cli.Commands.Deployments.Checks;

internal enum Verdict
{
    Ok,

    /// <summary>It works today, or the check cannot tell.</summary>
    Unsure,
    Wrong,
}

/// <summary>The result for one part of a server, of the provider or of the site.</summary>
/// <param name="Part">Such as "certificate".</param>
/// <param name="Text">What was found. If it is wrong, also what to do.</param>
internal sealed record Finding(Verdict Verdict, string Part, string Text)
{
    internal static Finding Ok(string part, string text) => new(Verdict.Ok, part, text);

    internal static Finding Unsure(string part, string text) => new(Verdict.Unsure, part, text);

    internal static Finding Wrong(string part, string text) => new(Verdict.Wrong, part, text);
}
