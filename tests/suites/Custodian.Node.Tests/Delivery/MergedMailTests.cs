using Custodian.Server.Delivery;
using Custodian.Server.Notices;
using MimeKit;

namespace Custodian.Node.Tests.Delivery;

/// <summary>From the event to the mail, with the default merge time.</summary>
[Trait("Database", "Both")]
public sealed class MergedMailTests() : DeliveryTests(isMail: true)
{
    private const string Anna = "anna@example.com";
    private const string Made = "You have a new recovery sheet";

    private static readonly TimeSpan Merge = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(1);

    [Fact]
    public async Task FirstDay_AnAddressAndThreeSheets_BringsOneMailAfterFifteenMinutes_AndIsNoBacklogBefore()
    {
        await using MailLoop loop = await BeginAsync();
        await TellAsync(NoticeKind.AddressesChanged);
        _clock.Advance(TimeSpan.FromMinutes(5));
        DateTimeOffset made = _clock.GetUtcNow();
        foreach (int sheet in (int[])[1, 2, 3])
        {
            await TellAsync(NoticeKind.SheetMade, sheet);
        }

        Assert.Empty(await MailsAfterAsync(loop, TimeSpan.FromMinutes(10) - Moment));
        Assert.Equal((0, 0), await BacklogAsync(loop));
        Sent mail = Assert.Single(await MailsAfterAsync(loop, Moment));

        Assert.Equal((Made, OutgoingMail.ThreadOf(NoticeKind.SheetMade, Anna, made)), (mail.Subject, mail.Thread));
        Assert.Matches("(?s)Sheet 1: .*Sheet 2: .*Sheet 3: .*An address for email alerts", mail.Body);
        Assert.Empty(await MailsAfterAsync(loop, DeliveryPace.Day));
        Assert.Equal(0, _folder.Number("SELECT count(*) FROM notice_mails"));
    }

    [Fact]
    public async Task Events_OfEveryKindAtOnce_GoAloneIfTheyAreUrgent_AndTheOthersShareAMail()
    {
        string[] atOnce =
        [
            .. "key.attempts key.locked key.deleted vault.reset vault.deleted addresses.removed sheet.claimed sheet.halfway".Split(),
            .. "sheet.last_warning sheet.evaluated vault.pass_used addresses.tested key.renewal_due sheet.renewal_due".Split(),
        ];
        await using MailLoop loop = await BeginAsync();
        NoticeKind[] kinds = Enum.GetValues<NoticeKind>();
        foreach (NoticeKind kind in kinds)
        {
            await TellAsync(kind);
        }

        Assert.Equal(
            atOnce.Select(type => OutgoingMail.ThreadOf(kinds.Single(kind => kind.TypeName == type), Anna, _clock.GetUtcNow())).ToHashSet(),
            [.. (await MailsAfterAsync(loop, TimeSpan.Zero)).Select(mail => mail.Thread)]
        );
        Sent merged = Assert.Single(await MailsAfterAsync(loop, Merge));
        Assert.Equal(("Your secret or your key was changed", 10), (merged.Subject, merged.Body.Split("\n- ").Length - 1));
    }

    [Fact]
    public async Task Events_OfTwoAccountsWithOneAddress_ShareNoMail()
    {
        await using MailLoop loop = await BeginAsync();
        await AddAddressAsync(account: 2);
        await TellAsync(NoticeKind.SheetMade, sheet: 1);
        await TellAsync(NoticeKind.SheetMade, sheet: 2, account: 2);

        Assert.Equal([1, 1], (await MailsAfterAsync(loop, Merge)).Select(mail => mail.Body.Split("\n- ").Length - 1));
    }

    [Fact]
    public async Task Event_RepeatedAllDay_CausesOneMailADay_ButGoesAlongWithAnotherKind()
    {
        await using MailLoop loop = await BeginAsync();
        int mails = 0;
        for (int hour = 0; hour < 20; hour++)
        {
            await TellAsync(NoticeKind.KeyReplaced);
            mails += (await MailsAfterAsync(loop, TimeSpan.FromHours(1))).Count;
        }

        Assert.Equal(1, mails);
        await TellAsync(NoticeKind.SheetMade, sheet: 1);
        Assert.Matches("(?s)19 times, from .*Sheet 1: ", Assert.Single(await MailsAfterAsync(loop, Merge)).Body);
        Assert.Empty(await MailsAfterAsync(loop, DeliveryPace.Day));
    }

    [Fact]
    public async Task Event_JustBeforeTheDayOfItsKindIsOver_StillWaitsForOthers()
    {
        await using MailLoop loop = await BeginAsync();
        await TellAsync(NoticeKind.AddressesChanged);
        Assert.Single(await MailsAfterAsync(loop, Merge));
        _clock.Advance(DeliveryPace.Day - Moment);

        await TellAsync(NoticeKind.AddressesChanged);

        Assert.Empty(await MailsAfterAsync(loop, Merge - Moment));
        Assert.Single(await MailsAfterAsync(loop, Moment));
    }

    [Fact]
    public async Task Events_DuringAMergedMail_AreInTheNextOne()
    {
        await using MailLoop loop = await BeginAsync();
        await TellAsync(NoticeKind.AddressesChanged);
        await TellAsync(NoticeKind.SheetMade, sheet: 1);
        _peer.Status = async _ =>
        {
            _peer.Status = _ => Task.FromResult(250);
            await TellAsync(NoticeKind.SheetMade, sheet: 1);
            await TellAsync(NoticeKind.SheetMade, sheet: 2);
            return 250;
        };

        Assert.DoesNotContain("Sheet 2", Assert.Single(await MailsAfterAsync(loop, Merge)).Body, StringComparison.Ordinal);
        string next = Assert.Single(await MailsAfterAsync(loop, Merge)).Body;

        Assert.Matches("(?s)Sheet 1: .*Sheet 2: ", next);
        Assert.DoesNotContain("An address", next, StringComparison.Ordinal);
    }

    [Fact]
    public async Task MergedMail_ThatIsRefused_PausesAsAWhole_AgesFromItsTime_AndLosesNothing()
    {
        await using MailLoop loop = await BeginAsync();
        await TellAsync(NoticeKind.AddressesChanged);
        _clock.Advance(TimeSpan.FromMinutes(5));
        await TellAsync(NoticeKind.SheetMade, sheet: 1);
        _peer.Status = _ => Task.FromResult(550);
        await MailsAfterAsync(loop, TimeSpan.FromMinutes(10));
        Assert.Single(_log.TakeWarnings());
        _peer.Status = _ => Task.FromResult(250);

        Assert.Empty(await MailsAfterAsync(loop, TimeSpan.FromMinutes(29)));
        Assert.Equal((2, 29 * 60), await BacklogAsync(loop));
        Assert.Matches("(?s)Sheet 1: .*An address", Assert.Single(await MailsAfterAsync(loop, TimeSpan.FromMinutes(1))).Body);
    }

    /// <summary>Version 1.3 makes each row due at the time of its event.</summary>
    [Fact]
    public async Task Rows_ThatAnEarlierVersionLeft_GoAtOnceInOneMail_AlsoIfTheyFillMoreThanAPage()
    {
        await using MailLoop loop = await BeginAsync();
        _store.NoticeWays = _store.NoticeWays with { Merge = TimeSpan.Zero };
        for (byte account = 2; account <= 7; account++)
        {
            await AddAddressAsync(account);
            for (int sheet = 1; sheet <= 9; sheet++)
            {
                await TellAsync(NoticeKind.SheetMade, sheet, account);
            }
        }

        Assert.Equal([9, 9, 9, 9, 9, 9], (await MailsAfterAsync(loop, TimeSpan.Zero)).Select(mail => mail.Body.Split("\n- ").Length - 1));
    }

    private static NoticeAccount AccountOf(byte account, int sheet = 0) => new([account], "acme", Names: null, sheet);

    private async Task<MailLoop> BeginAsync()
    {
        NoticeSettings settings = _settings
            .Load(
                "notices:mail:host=127.0.0.1",
                $"notices:mail:port={_peer.Port}",
                "notices:mail:security=tls",
                "notices:mail:from=notices@acme.example",
                "notices:mail:ca_file=ca.pem"
            )
            .Notices;
        _store.NoticeWays = settings.Ways;
        await AddAddressAsync(account: 1);
        return new MailLoop(settings, Context());
    }

    private Task AddAddressAsync(byte account) =>
        WriteAsync(sql => AddressTable.Add(sql, _store, AccountOf(account), new(Id: 0, Anna, "en", IsRemoved: false, EndsMs: 0), NowMs));

    private Task TellAsync(NoticeKind kind, int sheet = 0, byte account = 1) =>
        WriteAsync(sql => NoticeWriter.For(sql, _store, () => AccountOf(account, sheet), NowMs)!.Tell(kind));

    private async Task<(double Waiting, double Age)> BacklogAsync(MailLoop loop) =>
        (await MetricAsync(loop, "waiting way=mail"), await MetricAsync(loop, "age way=mail"));

    /// <summary>Lets time pass, and takes the mails that go then.</summary>
    private async Task<List<Sent>> MailsAfterAsync(MailLoop loop, TimeSpan time)
    {
        _clock.Advance(time);
        await DrainAsync(loop);
        List<Sent> mails = [];
        while (_peer.Taken.TryDequeue(out string? text))
        {
            using var bytes = new MemoryStream(Encoding.ASCII.GetBytes(text));
            using MimeMessage mail = await MimeMessage.LoadAsync(bytes);
            mails.Add(new(mail.Subject!, mail.InReplyTo!, mail.TextBody!));
        }

        return mails;
    }

    private sealed record Sent(string Subject, string Thread, string Body);
}
