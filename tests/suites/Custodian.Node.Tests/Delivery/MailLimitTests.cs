using Custodian.Server.Delivery;
using Custodian.Server.Notices;

namespace Custodian.Node.Tests.Delivery;

/// <summary>One login causes as many mails as it can, with the default settings.</summary>
[Trait("Database", "Both")]
public sealed class MailLimitTests : MailTests
{
    private const string Ben = "ben@example.com";

    private static readonly TimeSpan Pause = TimeSpan.FromHours(12);

    [Fact]
    public async Task Sheets_FiveAreClaimedAndOpened_CauseThreeMailsAndThenOneWithAllOtherEvents()
    {
        await using MailLoop loop = await BeginAsync();
        List<Sent> mails = [];
        for (int sheet = 1; sheet <= 5; sheet++)
        {
            foreach (NoticeKind kind in (NoticeKind[])[NoticeKind.SheetClaimed, NoticeKind.SheetEvaluated])
            {
                await TellAsync(kind, sheet);
                mails.AddRange(await MailsAfterAsync(loop, TimeSpan.Zero));
            }
        }

        Assert.Equal(3, mails.Count);
        Assert.Equal((0, 0), await BacklogAsync(loop));
        Assert.Empty(await MailsAfterAsync(loop, Pause - Moment));
        Sent rest = Assert.Single(await MailsAfterAsync(loop, Moment));
        Assert.Equal(("Somebody is using your recovery sheet", 7), (rest.Subject, EventsIn(rest)));
        Assert.Empty(await MailsAfterAsync(loop, DeliveryPace.Day));
    }

    [Fact]
    public async Task Warning_OfAClaimAfterAThiefHasCausedEveryOtherMail_GoesAtOnce()
    {
        await using MailLoop loop = await BeginAsync();
        foreach (
            NoticeKind kind in (NoticeKind[])
                [NoticeKind.KeyAttempts, NoticeKind.KeyLocked, NoticeKind.AddressesRemoved, NoticeKind.KeyDeleted]
        )
        {
            await TellAsync(kind);
            await MailsAfterAsync(loop, TimeSpan.Zero);
        }

        await TellAsync(NoticeKind.SheetClaimed, sheet: 1);

        Assert.Equal("Somebody is using your recovery sheet", Assert.Single(await MailsAfterAsync(loop, TimeSpan.Zero)).Subject);
    }

    /// <summary>The thief's events come first, and never stop.</summary>
    [Fact]
    public async Task Warning_OfAClaimAmidAThiefsOwnClaims_GoesWithinOnePause()
    {
        await using MailLoop loop = await BeginAsync();
        List<Sent> mails = [];
        for (int hour = 0; hour < 14; hour++)
        {
            await TellAsync(hour % 2 == 0 ? NoticeKind.SheetClaimed : NoticeKind.SheetEvaluated, sheet: 1 + (hour / 2));
            if (hour == 3)
            {
                await TellAsync(NoticeKind.SheetClaimed, sheet: 9);
            }

            mails.AddRange(await MailsAfterAsync(loop, TimeSpan.FromHours(1)));
        }

        Assert.Equal(4, mails.Count);
        Assert.Contains("Sheet 9: ", mails[^1].Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Events_OfEveryKindAndSheetAllDay_CauseSevenMailsToAnAddress()
    {
        await using MailLoop loop = await BeginAsync();
        int mails = 0;
        for (int round = 0; round < 4; round++)
        {
            await TellEverythingAsync(account: 1);
            mails += (await MailsAfterAsync(loop, TimeSpan.Zero)).Count;
            mails += (await MailsAfterAsync(loop, TimeSpan.FromHours(6) - Moment)).Count;
        }

        Assert.Equal(3 + 3 + 1, mails);
    }

    /// <summary>Five logins have four addresses each. The mail provider takes 200 mails a day.</summary>
    [Fact]
    public async Task Warning_OfAnotherPersonWhileFiveLoginsCauseAllMailsThatTheyCan_FitsIntoAQuota()
    {
        await using MailLoop loop = await BeginAsync();
        int offered = 0;
        _peer.Answer = line => line == "." && ++offered > 200 ? "454 Throttling failure: Daily message quota exceeded" : null;
        for (byte account = 2; account <= 6; account++)
        {
            for (int address = 0; address < 4; address++)
            {
                await AddAddressAsync(account, Ben);
            }

            await TellEverythingAsync(account);
        }

        await MailsAfterAsync(loop, Merge);
        await TellAsync(NoticeKind.SheetClaimed, sheet: 1);

        Assert.Equal(Anna, Assert.Single(await MailsAfterAsync(loop, TimeSpan.Zero)).To);
    }

    [Fact]
    public async Task Warning_ThatIsAnAddressesFirst_GoesBeforeOlderMailsOfAnotherAccount()
    {
        await using MailLoop loop = await BeginAsync();
        await AddAddressAsync(account: 2, Ben);
        await TellAsync(NoticeKind.SheetClaimed, sheet: 1, account: 2);
        Assert.Single(await MailsAfterAsync(loop, TimeSpan.Zero));
        await TellEverythingAsync(account: 2);
        _clock.Advance(Merge);

        await TellAsync(NoticeKind.SheetClaimed, sheet: 1);

        Assert.Equal(Anna, (await MailsAfterAsync(loop, TimeSpan.Zero))[0].To);
    }

    private static int EventsIn(Sent mail) => mail.Body.Split("\n- ").Length - 1;

    /// <summary>Every event that a login can cause, for each of its sheets.</summary>
    private Task TellEverythingAsync(byte account) =>
        Task.WhenAll(
            from kind in Enum.GetValues<NoticeKind>()
            where kind is not (NoticeKind.KeyRenewalDue or NoticeKind.SheetRenewalDue)
            from sheet in kind.TypeName.StartsWith("sheet.", StringComparison.Ordinal) ? Enumerable.Range(1, SetId.MaxSheets) : [0]
            select TellAsync(kind, sheet, account)
        );
}
