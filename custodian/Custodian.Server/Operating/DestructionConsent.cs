using System.CommandLine;

namespace Custodian.Server.Operating;

/// <summary>The confirmation that <c>account destroy</c> needs.</summary>
internal static class DestructionConsent
{
    internal static Option<bool> Option() => new("--yes") { Description = "confirms the destruction; without it nothing is destroyed" };

    /// <summary>The failure of a command without the option.</summary>
    /// <param name="what">What the command would destroy.</param>
    internal static OperatorException Missing(string what) =>
        new($"this destroys {what} for good; if you want that, add --yes", ExitCode.Usage);
}
