using Custodian.Server.Data;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>Sends the mails that are due, and deletes the rows and addresses whose time is over.</summary>
internal sealed class MailLoop(NoticeSettings settings, DeliveryContext context) : DeliveryLoop(context, "mail", place: null)
{
    /// <summary>How long a mail is tried after its address has ended, while no refusal is final (RFC 5321 section 4.5.4.1).</summary>
    private const long LastTriesMs = 5 * AddressRule.DayMs;

    private static readonly long LastMs = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    private readonly MailSender _sender = new(settings.Mail!, settings.ServerName, context.Time);
    private readonly MailLimit _limit = new(settings.Mail!.AddressBurst, context.Time);

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _sender.Dispose();
    }

    /// <summary>Deletes a page of the addresses that have ended. Returns false if there was none, and then writes nothing.</summary>
    internal async Task<bool> TryRemoveEndedAsync(CancellationToken stop)
    {
        if (!IsLeader || !await Store.Database.ScanAsync(sql => MailQueue.HasEnded(sql, NowMs), stop))
        {
            return false;
        }

        await Store.Database.WriteAsync(sql => MailQueue.RemoveEnded(sql, NowMs), WriteTurn.Patient, stop);
        return true;
    }

    protected override Backlog Measure(Sql sql) => MailQueue.Measure(sql, NowMs, settings.Mail!.Merge);

    protected override async Task<PageEnd> SendPageAsync(CancellationToken stop)
    {
        PageEnd end = PageEnd.Idle;
        List<DueMail> page = await ReadDueAsync(ReadPage, stop);

        // A mail can include the address's other rows, so an address gets one from each page. First mails go before further ones.
        foreach (DueMail mail in page.DistinctBy(AddressOf).OrderBy(due => _limit.RecentOf(due.Due)).TakeWhile(_ => IsLeader))
        {
            if (!await TrySendAsync(mail, stop))
            {
                // Some mail servers end a connection after a number of mails. The next page makes a new one at once.
                return end == PageEnd.Idle ? PageEnd.Stuck : end;
            }

            end = PageEnd.Advanced;
        }

        if (end == PageEnd.Idle)
        {
            await _sender.CloseAsync();
        }

        return end;
    }

    /// <summary>A row that causes no mail stands for itself.</summary>
    private static (bool IsAddress, long Id) AddressOf(DueMail mail) =>
        mail.Due is { Events: > 0, To: { } to } ? (true, to.Id) : (false, mail.Due.Id);

    private List<DueMail> ReadPage(Sql sql, (long, long) due) =>
        MailQueue.Read(sql, due).ConvertAll(row => new DueMail(row, MailQueue.ReadAlong(sql, row, _limit.KindsAlong(row))));

    /// <summary>Deals with the rows of one mail. Returns false if the mail server is away, or asks for a pause.</summary>
    private async Task<bool> TrySendAsync(DueMail mail, CancellationToken stop)
    {
        if (LetterOf(mail) is not { } letter)
        {
            foreach (MailRow damaged in mail.Rows.Where(row => row.Events != 0))
            {
                ReportDamaged("notice_mails", damaged.Id);
            }

            NoteEach(mail.Rows, MailQueue.Drop);
            return true;
        }

        if (_limit.WaitOf(mail.Due) is { } pause)
        {
            long endMs = After(DeliveryPace.Longer(pause, DeliveryPace.Idle));
            Note(sql => MailQueue.Hold(sql, mail.Due, endMs));
            return true;
        }

        DeliveryFailure? failure = await _sender.SendAsync(letter, stop);
        Report(failure);
        long next = After(failure is null ? DeliveryPace.Day : DeliveryPace.OfMail(mail.Due.Tries, failure));
        switch (failure?.Stage)
        {
            case null:
                _limit.CountSent(mail.Due);
                NoteEach(mail.Rows, (sql, row) => MailQueue.NoteSent(sql, row, next));
                return true;
            case FailureStage.Refused when IsGivenUp(mail.Due.To!, failure):
                NoteEach(mail.Rows, MailQueue.Drop);
                break;
            case FailureStage.Refused or FailureStage.During:
                // No row may cause a try before the pause is over. A row that is due later keeps its time.
                IEnumerable<MailRow> early = mail.Along.Where(row => row.DueMs <= next).Prepend(mail.Due);
                NoteEach(early, (sql, row) => MailQueue.Postpone(sql, row, next, failure.IsOfBadAddress));
                break;
        }

        return failure.Stage == FailureStage.Refused && failure.Pause == TimeSpan.Zero;
    }

    private void NoteEach(IEnumerable<MailRow> rows, Action<Sql, MailRow> change)
    {
        foreach (MailRow row in rows)
        {
            Note(sql => change(sql, row));
        }
    }

    /// <summary>Only a mail to an address that has ended is given up. It would keep the address in the database for ever.</summary>
    private bool IsGivenUp(MailRow.Recipient to, DeliveryFailure refusal) =>
        to.EndsMs > 0 && to.EndsMs <= NowMs - (refusal.IsFinal ? 0 : LastTriesMs);

    /// <summary>Null for a row without events, and for one that no server writes.</summary>
    private OutgoingMail? LetterOf(DueMail mail) =>
        mail.Due is { Events: > 0, Kind: > 0 and <= byte.MaxValue, To: { } to }
        && (NoticeKind)mail.Due.Kind is var kind and not NoticeKind.KeyRecovered
        && Enum.IsDefined(kind)
        && DnsLikeName.IsValid(to.Place)
        && Store.OpenAddress(to.Account, to.Address) is { } address
            ? OutgoingMail.Of(
                address,
                new MailFacts(
                    to.Language,
                    settings.AppNameOf(to.Place),
                    settings.ServerName,
                    Time.GetUtcNow(),
                    [.. mail.Rows.Select(EventOf)]
                )
            )
            : null;

    private static MailEvent EventOf(MailRow row) =>
        new((NoticeKind)row.Kind, row.Sheet, row.Events, TimeOf(row.FirstMs), TimeOf(row.LastMs), TimeOf(row.UntilMs));

    private static DateTimeOffset TimeOf(long ms) => DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(ms, 0, LastMs));
}
