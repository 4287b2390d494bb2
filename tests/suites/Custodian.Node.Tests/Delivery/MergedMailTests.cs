using Custodian.Server.Delivery;
using Custodian.Server.Notices;

namespace Custodian.Node.Tests.Delivery;

/// <summary>From the event to the mail, with the default merge time.</summary>
[Trait("Database", "Both")]
public sealed class MergedMailTests : MailTests
{
    private const string Made = "You have a new recovery sheet";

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
        await using MailLoop loop = await BeginAsync("notices:mail:address_burst=100");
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
}
