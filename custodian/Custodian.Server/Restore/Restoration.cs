using System.Globalization;

namespace Custodian.Server.Restore;

/// <summary>Describes the restore that a database comes from. Times are Unix milliseconds; 0 if unknown.</summary>
/// <param name="CopiedMs">When the command <c>backup</c> made the copy. 0 if it was copied by other means.</param>
/// <param name="BehindMs">The time of the copy's newest log entry. All later changes are lost.</param>
/// <param name="AcceptedMs">
/// When the operator accepted the loss. While it is 0, the server refuses the calls that the lost changes could affect.
/// </param>
/// <param name="Texts">The wording of the messages, which differs between node and vault.</param>
internal sealed record Restoration(long CopiedMs, long BehindMs, long AcceptedMs, RestorationWords Texts)
{
    /// <summary>Whether the operator has not yet accepted the loss of the changes since the backup.</summary>
    internal bool AwaitsAcceptance => AcceptedMs == 0;

    /// <summary>The sentence that the operator must type to accept the loss.</summary>
    internal string Words => $"{Texts.Forgotten} since {FormatTime(BehindMs)} are forgotten";

    /// <summary>The message for the operator while the server waits for the acceptance.</summary>
    internal string Advice =>
        $"this database is a copy{(CopiedMs == 0 ? "" : $" made at {FormatTime(CopiedMs)}")}, and has forgotten what happened after {FormatTime(BehindMs)}; "
        + $"{Texts.Limit}; "
        + "if the newer database still exists, put it back instead, as docs/operators/backup.md#if-a-server-is-behind says; "
        + $"otherwise, to let the {Texts.Server} answer {Texts.Calls} again, accept that: {Texts.Command} --accept \"{Words}\"";

    /// <summary>Formats a time for operators: UTC, to the second.</summary>
    internal static string FormatTime(long ms) => UnixTime.FromMs(ms).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
}
