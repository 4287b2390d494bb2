namespace Custodian.Cli;

/// <summary>The answer to a question about a key or a vault. This device cannot always tell.</summary>
internal enum Tristate
{
    Unknown,
    Yes,
    No,
}

internal static class Tristates
{
    /// <summary>The answer as the SDK's rules take it: null for unknown.</summary>
    internal static bool? OrNull(this Tristate answer) => answer == Tristate.Unknown ? null : answer == Tristate.Yes;
}
