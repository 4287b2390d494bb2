using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Limits;
using Grpc.Core;
using static Custodian.Node.Tests.Sheets.TestSheet;

namespace Custodian.Node.Tests.Sheets;

/// <summary>One login floods a node with its sheets. The clock stands still, so no rate comes back, and no open call ends.</summary>
[Trait("Database", "Both")]
public sealed class SheetFloodTests
{
    private static readonly CallLimits TenCalls = new() { Account = new Rate(1, 10) };

    [Fact]
    public async Task Describe_WithThreeSheets_SharesOneRateApartFromTheLoginAndFromOtherPeople()
    {
        await using Limited limited = await Limited.StartAsync(TenCalls);
        TestUser user = limited.Node.NewUser();
        TestSheet[] sheets = await DepositAsync(limited.Node, user, 3);
        TestSheet others = await Of(limited.Node, limited.Node.NewUser()).DepositAsync();
        limited.Node.Clock.Advance(TimeSpan.FromSeconds(10));

        int[] answers = [await AnswersAsync(sheets[0]), await AnswersAsync(sheets[1]), await AnswersAsync(sheets[2])];

        Assert.Equal([11, 1, 1], answers);
        Assert.Equal((11, 11), (await AnswersAsync(sheets[0], user.Token), await AnswersAsync(others)));
    }

    [Fact]
    public async Task Describe_WithKeysOfDeletedSheets_CountsAsOneTokenAndTakesNothingFromALiveSheet()
    {
        await using Limited limited = await Limited.StartAsync(TenCalls);
        TestSheet[] sheets = await DepositAsync(limited.Node, limited.Node.NewUser(), 3);
        await sheets[1].Delete();
        await sheets[2].Delete();

        int[] answers = [await AnswersAsync(sheets[1]), await AnswersAsync(sheets[2]), await AnswersAsync(sheets[0])];

        Assert.Equal([11, 0, 11], answers);
    }

    [Fact]
    public async Task Claim_WhileThePersonsOtherSheetsHoldAllTheirPlaces_IsServed()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { CallsOfAccount = 10 });
        TestSheet[] sheets = await DepositAsync(limited.Node, limited.Node.NewUser(), 3);
        using var end = new CancellationTokenSource();

        await UnfinishedRequest.HoldAsync(limited.Node, sheets[0].Token, sent: 10, taken: 9, end);
        await UnfinishedRequest.HoldAsync(limited.Node, sheets[1].Token, sent: 10, taken: 1, end);

        Assert.Equal(SheetState.Waiting, (await sheets[2].Claim()).State);
        await end.CancelAsync();
    }

    [Fact]
    public async Task Evaluate_AfterAnotherSheetHasUsedUpTheWrites_HasATenthOfThem()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { AccountWrites = new Rate(1, 10, Seconds: 60) });
        TestSheet[] sheets = await DepositAsync(limited.Node, limited.Node.NewUser(), 2);
        await sheets[0].Claim();
        await sheets[1].Claim();
        limited.Node.Clock.DateAhead += TimeSpan.FromDays(1);

        Assert.Equal((11, 1), (await CountAsync(sheets[0].EvaluateByToken), await CountAsync(sheets[1].EvaluateByToken)));
    }

    [Theory]
    [InlineData(Carrier.Grpc)]
    [InlineData(Carrier.WebOverHttp1)]
    public async Task Stop_WhileOthersHoldEveryPlaceAndAThiefKeepsStopsOpen_IsServed(Carrier carrier)
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Calls = 20 });
        TestUser owner = limited.Node.NewUser(carrier);
        TestSheet claimed = await Of(limited.Node, owner).DepositAsync();
        await claimed.Claim();
        using var end = new CancellationTokenSource();
        Metadata flood = limited.Node.NewUser().Token;
        await UnfinishedRequest.HoldAsync(limited.Node, flood, sent: 21, taken: 20, end);
        int before = limited.Node.Clock.Waits.Count(wait => wait == TimeSpan.FromSeconds(2));
        Task[] thiefs =
        [
            .. Enumerable
                .Range(0, 30)
                .Select(token => UnfinishedRequest.SendAsync(limited.Node, "/custodian.v1.Custody/Stop", end, $"{owner.Subject} {token}")),
        ];
        await Eventually.HoldsAsync(() => limited.Node.Clock.Waits.Count(wait => wait == TimeSpan.FromSeconds(2)) == before + 30);

        Assert.Equal("OVERLOADED", await ResultAsync(claimed.Describe(owner.Token)));
        Assert.Single((await owner.Node.SheetsAsync(new() { SetId = ClientRecord.Set.Value }, owner.Token)).Accounts);
        Assert.Equal(SheetState.Stopped, (await claimed.Stop()).State);
        limited.Node.Clock.Advance(TimeSpan.FromSeconds(2));
        await Task.WhenAll(thiefs);
        await end.CancelAsync();
    }

    [Fact]
    public async Task Stop_WhileTheIssuersRateIsUsedUpAndTheDatabasesQueueIsFull_WaitsAndIsServed()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Issuer = new Rate(1, 2) }, storeQueue: 1);
        TestSheet sheet = await Of(limited.Node, limited.Node.NewUser()).DepositAsync();
        Assert.Equal("OVERLOADED", await ResultAsync(sheet.Resume()));
        Task<SheetStatus> stop;

        using (await HeldWriter.FillAsync(limited.Node.Store))
        {
            int begun = limited.Node.Tap.Begun;
            stop = sheet.Stop().ResponseAsync;
            await Eventually.HoldsAsync(() => limited.Node.Tap.Begun > begun || stop.IsCompleted);
        }

        Assert.Equal(SheetState.Stopped, (await stop).State);
    }

    private static async Task<TestSheet[]> DepositAsync(TestNode node, TestUser user, int count)
    {
        List<TestSheet> sheets = [];
        while (sheets.Count < count)
        {
            sheets.Add(await Of(node, user, days: 1, number: sheets.Count + 1).DepositAsync());
        }

        return [.. sheets];
    }

    private static Task<int> AnswersAsync(TestSheet sheet, Metadata? token = null) =>
        CountAsync(() => sheet.Describe(token ?? sheet.Token));

    /// <summary>How many of 30 calls are answered.</summary>
    private static async Task<int> CountAsync<T>(Func<AsyncUnaryCall<T>> call)
    {
        int answers = 0;
        for (int sent = 0; sent < 30; sent++)
        {
            answers += await ResultAsync(call()) == "OK" ? 1 : 0;
        }

        return answers;
    }
}
