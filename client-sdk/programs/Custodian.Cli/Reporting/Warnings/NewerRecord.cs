namespace Custodian.Cli.Reporting.Warnings;

/// <summary>
/// The secret opened a record, and could not be tried at another one. People need to know that this one may hold another key, which a
/// change would destroy.
/// </summary>
internal static class NewerRecord
{
    /// <summary>The hint that follows <see cref="Text"/>.</summary>
    internal const string Hint = "change nothing before that; then run custody recover again";

    /// <summary>The hint for a change that was refused. Another recovery before it could begin a longer delay.</summary>
    internal const string HintForChange = "run the same command again then";

    /// <summary>Why it could not be tried, and when it can be.</summary>
    internal static string Text(CustodyException why) =>
        "there may be another key under the same secret; it can be tried "
        + why switch
        {
            LockedException { Delay: { } wait } locked => Wording.When(wait, locked.Until - wait),
            TooLittleMemoryException => "on a device with more memory",
            _ => "when more custodians answer",
        };
}
