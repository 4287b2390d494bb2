using System.Globalization;

namespace Custodian.Server.Restore;

/// <summary>Describes the restore that a database comes from. Times are Unix milliseconds; 0 if unknown.</summary>
/// <param name="CopiedMs">When the command <c>backup</c> made the copy. 0 if it was copied by other means.</param>
/// <param name="BehindMs">The time of the copy's newest log entry. The server has forgotten what happened after it.</param>
/// <param name="AcceptedMs">When the operator accepted that. While it is 0, the server refuses the calls that rely on what was
/// forgotten.</param>
/// <param name="Texts">How this is said for the server that the database belongs to.</param>
internal sealed record Restoration(long CopiedMs, long BehindMs, long AcceptedMs, RestorationWords Texts)
{
    /// <summary>Whether the operator has not yet accepted what was forgotten.</summary>
    internal bool AwaitsAcceptance => AcceptedMs == 0;

    /// <summary>The words that the operator must type to accept it.</summary>
    internal string Words => $"{Texts.Forgotten} since {FormatTime(BehindMs)} are forgotten";

    /// <summary>The message for the operator while the server waits for the acceptance.</summary>
    internal string Advice =>
        $"this database is a copy{(CopiedMs == 0 ? "" : $" made at {FormatTime(CopiedMs)}")}, and has forgotten what happened after {FormatTime(BehindMs)}; "
        + $"{Texts.Limit}; to let the {Texts.Server} answer {Texts.Calls} again, accept that: {Texts.Command} --accept \"{Words}\"";

    /// <summary>Formats a time for operators: UTC, to the second.</summary>
    internal static string FormatTime(long ms) => UnixTime.FromMs(ms).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
}
