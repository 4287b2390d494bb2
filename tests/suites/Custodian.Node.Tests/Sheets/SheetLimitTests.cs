using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Limits;
using static Custodian.Node.Tests.Sheets.TestSheet;

namespace Custodian.Node.Tests.Sheets;

/// <summary>Sheets at a node with rates, or at one that was found behind. Each test has a node of its own.</summary>
[Trait("Database", "Both")]
public sealed class SheetLimitTests
{
    [Fact]
    public async Task Tokens_OfStrangers_CountForTheRateOfTheirAddress()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Address = new Rate(1, 2, Seconds: 60) });
        TestSheet unknown = Of(limited.Node, limited.Node.NewUser());

        Assert.Equal("TOKEN_REJECTED", await ResultAsync(unknown.Claim()));
        Assert.Equal("TOKEN_REJECTED", await ResultAsync(unknown.Claim()));
        Assert.Equal("OVERLOADED", await ResultAsync(unknown.Claim()));
    }

    [Fact]
    public async Task Writes_PastTheirRate_RefuseAnEvaluateButNoStop_AndTheTokenHasARateOfItsOwn()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { AccountWrites = new Rate(1, 2, Seconds: 60) });
        TestSheet sheet = await Of(limited.Node, limited.Node.NewUser(), SheetKind.Drawer, days: 1).DepositAsync();
        await sheet.Claim();
        limited.Node.Clock.DateAhead += TimeSpan.FromDays(1);

        await sheet.EvaluateByToken();
        await sheet.EvaluateByToken();
        Assert.Equal("OVERLOADED", await ResultAsync(sheet.EvaluateByToken()));
        await sheet.EvaluateByLogin();
        Assert.Equal("OVERLOADED", await ResultAsync(sheet.EvaluateByLogin()));
        Assert.Equal(SheetState.Stopped, (await sheet.Stop()).State);
    }

    [Fact]
    public async Task Node_FoundBehind_HasEndedEveryClaim_AndTakesAStopButNoClaimUntilTheAcceptance()
    {
        await using Limited own = await Limited.StartAsync(new CallLimits());
        TestUser user = own.Node.NewUser();
        TestSheet open = await Of(own.Node, user, days: 1).DepositAsync();
        TestSheet other = await Of(own.Node, user, number: 4).DepositAsync();
        await open.Claim();
        own.Node.Clock.DateAhead += TimeSpan.FromDays(1);

        await own.Node.Store.Restore.MarkBehindAsync(own.Node.Store.NowMs(), CancellationToken.None);

        Assert.Equal(SheetState.Idle, (await open.DescribeAsync()).Sheet.State);
        Assert.Equal("STORAGE_UNAVAILABLE", await ResultAsync(open.Claim()));
        Assert.Equal(SheetState.Stopped, (await other.Stop()).State);
        await own.Node.Store.Restore.AcceptAsync(CancellationToken.None);
        Assert.Equal("WRONG_STATE", await ResultAsync(open.EvaluateByToken()));
        Assert.Equal(SheetState.Waiting, (await open.Claim()).State);
    }
}
