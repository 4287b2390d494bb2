using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>The rows of <c>notice_mails</c> that make one mail.</summary>
/// <param name="Due">The row whose time has come.</param>
/// <param name="Along">The other rows whose events the mail takes along.</param>
internal sealed record DueMail(MailRow Due, IReadOnlyList<MailRow> Along)
{
    internal IEnumerable<MailRow> Rows => Along.Prepend(Due);
}

/// <summary>A row of <c>notice_mails</c>, as it was read.</summary>
/// <param name="Sheet">The number of the recovery sheet that its events are about; 0 if they are about none.</param>
/// <param name="To">Null if the address's row is gone.</param>
internal sealed record MailRow(
    long Id,
    long Kind,
    long Sheet,
    long Events,
    long FirstMs,
    long LastMs,
    long UntilMs,
    long DueMs,
    long Tries,
    MailRow.Recipient? To
)
{
    /// <summary>Whether it has events of one of these kinds.</summary>
    internal bool IsOf(IEnumerable<NoticeKind> kinds) => Events > 0 && kinds.Any(kind => (long)kind == Kind);

    /// <param name="Id">The key of the address's row.</param>
    /// <param name="Address">Sealed.</param>
    internal sealed record Recipient(long Id, byte[] Account, string Place, byte[] Address, string Language, long EndsMs);
}
