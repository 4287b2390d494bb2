using System.Text.RegularExpressions;
using Custodian.Node.Calls;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Sheets;
using Custodian.Server;
using Custodian.Server.Limits;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Api;

/// <summary>The order of users at the HSM, and what an operator sees of a flood and does against it.</summary>
[Trait("Database", "Both")]
public sealed partial class HeavyUserTests
{
    [Fact]
    public async Task Calls_OfOneUser_RankARecoveryFirstAndFallBehindWithEachOperation_ForTenMinutesAtMost()
    {
        await using Limited limited = await Limited.StartAsync(new HsmLimits { HeavyPlaces = 7 });
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();
        Assert.Equal(new HsmTurn(1), limited.Node.Hsm.LatestTurn);
        var attempt = AttemptId.Draw();
        List<HsmTurn> turns = [];

        while (turns.Count < 12)
        {
            await user.EvaluateAsync(record, attempt);
            turns.Add(limited.Node.Hsm.LatestTurn);
        }

        Assert.Equal(
            [new(0), new(3), new(4), new(5), new(6), new(7), new(8, 7), new(9, 7), .. Enumerable.Repeat(new HsmTurn(10, 7), 4)],
            turns
        );
        limited.Node.Clock.Advance(TimeSpan.FromMinutes(8));
        await user.EvaluateAsync(record, attempt);
        Assert.Equal(new HsmTurn(0), limited.Node.Hsm.LatestTurn);
    }

    [Fact]
    public async Task Evaluate_RefusedAgainAndAgainByAFullHsm_MakesNobodyHeavy()
    {
        await using Limited limited = await Limited.StartAsync(new HsmLimits());
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();
        limited.Node.Hsm.IsFull = true;

        for (int tries = 0; tries < 4; tries++)
        {
            await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));
        }

        Assert.Equal(new HsmTurn(0), limited.Node.Hsm.LatestTurn);
    }

    [Fact]
    public async Task Log_AfterAMinuteWithRefusals_NamesTheHeaviestAccountsWithoutTheirLogins()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Account = new Rate(1, 5) });
        (TestUser light, TestUser heavy) = (limited.Node.NewUser(), limited.Node.NewUser());
        await light.DescribeAsync();
        Assert.Null(await LineAfterAMinuteAsync(limited.Node));
        TestSheet sheet = await TestSheet.Of(limited.Node, light).DepositAsync();
        await sheet.Claim();
        for (int sent = 0; sent < 9; sent++)
        {
            await Refused.IfAsync(heavy.Node.DescribeAsync(ClientRequests.Describe(), heavy.Token));
        }

        Assert.Equal(
            $"limits refused 4 calls in the last minute; the heaviest accounts were {NameOf(limited.Node, heavy)} (9 calls), "
                + $"{NameOf(limited.Node, light)} (2 calls), NAME (1 call with recovery sheets); see 'custodian account throttle'",
            NameOfSheets().Replace((await LineAfterAMinuteAsync(limited.Node))!, "NAME")
        );
    }

    [Fact]
    public async Task Throttle_OfAnAccount_ServesItLastAndWithFewPlaces_ButNotItsDefence_AndEndsByItself()
    {
        await using Limited limited = await Limited.StartAsync(new HsmLimits { HeavyPlaces = 1 });
        TestNode node = limited.Node;
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        TestSheet sheet = await TestSheet.Of(node, user).DepositAsync();
        await ThrottleAsync(node, user, TimeSpan.FromHours(1));

        var attempt = AttemptId.Draw();
        EvaluateResponse answer = await user.EvaluateAsync(record, attempt);
        Assert.Equal(new HsmTurn(10 + 4, 1), node.Hsm.LatestTurn);
        using var end = new CancellationTokenSource();
        await UnfinishedRequest.HoldAsync(node, user.Token, sent: 11, taken: 10, end);
        await user.Node.ConfirmAsync(record.ConfirmMessage(attempt, answer.Sequence), user.Token);
        Assert.Equal(SheetState.Stopped, (await sheet.Stop()).State);
        await user.Node.EndLoginsAsync(ClientRequests.EndLogins(), user.Token);
        Assert.Equal("OVERLOADED", await TestSheet.ResultAsync(sheet.Describe(user.Token)));

        node.Clock.DateAhead += TimeSpan.FromHours(1);
        await StepAsync(node);
        await user.DescribeAsync();
        await end.CancelAsync();
    }

    [Fact]
    public async Task Throttle_SetWhileTheClockWasFarAhead_DoesNotCount()
    {
        await using Limited limited = await Limited.StartAsync(new HsmLimits());
        TestUser user = limited.Node.NewUser();
        await ThrottleAsync(limited.Node, user, TimeSpan.FromDays(8));

        await user.EnrolAsync();

        Assert.Equal(new HsmTurn(1), limited.Node.Hsm.LatestTurn);
    }

    private static string NameOf(TestNode node, TestUser user) =>
        ThrottleList.NameOf(node.Store, new Caller(ClientRecord.Issuer, user.Subject));

    private static Task StepAsync(TestNode node) => node.Services.GetRequiredService<LoadWatch>().StepAsync(CancellationToken.None);

    private static async Task ThrottleAsync(TestNode node, TestUser user, TimeSpan time)
    {
        long untilMs = node.Store.NowMs() + (long)time.TotalMilliseconds;
        await node.Store.Database.WriteApartAsync(
            sql => ThrottleList.Write(sql, node.Store, NameOf(node, user), untilMs),
            CancellationToken.None
        );
        await StepAsync(node);
    }

    private static async Task<string?> LineAfterAMinuteAsync(TestNode node)
    {
        node.Clock.Advance(TimeSpan.FromMinutes(1));
        await StepAsync(node);
        return node.Log.Lines.SingleOrDefault(line => line.StartsWith("limits refused", StringComparison.Ordinal));
    }

    [GeneratedRegex(@"[0-9a-f]{16}(?= \(1 call with)")]
    private static partial Regex NameOfSheets();
}
