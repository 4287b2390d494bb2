using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Sheets;
using Custodian.Server.Limits;
using static Custodian.Node.Tests.Sheets.TestSheet;

namespace Custodian.Node.Tests.Api;

/// <summary>The operator of a node that is behind may put the newer database back, so the node must confirm nothing that would be lost.</summary>
[Trait("Database", "Both")]
public sealed class BehindCallTests
{
    [Fact]
    public async Task Calls_WhileTheNodeIsBehind_ChangeNoRecordUntilTheAcceptance()
    {
        await using Limited own = await Limited.StartAsync(new CallLimits());
        own.Node.Store.NoticeWays = new(Mail: true, []);
        (TestUser owner, ClientRecord former) = await own.Node.EnrolAsync();
        ClientRecord active = await owner.EnrolAsync(generation: 2, former);
        var attempt = AttemptId.Draw();
        ulong sequence = (await owner.EvaluateAsync(active, attempt)).Sequence;
        TestSheet sheet = await Of(own.Node, owner).DepositAsync();
        (TestUser halfway, TestUser newcomer) = (own.Node.NewUser(), own.Node.NewUser());
        (ClientRecord pending, ClientRecord fresh) = (await halfway.DepositAsync(), newcomer.NewRecord());
        TestUser confirming = own.Node.NewUser();
        ClientRecord tried = await confirming.DepositAsync();
        ulong trial = (await confirming.EvaluateAsync(tried, attempt)).Sequence;
        PrepareResponse prepared = await newcomer.Node.PrepareAsync(fresh.Prepare(), newcomer.Token);
        Dictionary<string, Func<Task<Refused?>>> calls = new()
        {
            ["Describe"] = () => Refused.IfAsync(newcomer.Node.DescribeAsync(ClientRequests.Describe(), newcomer.Token)),
            ["Prepare"] = () => Refused.IfAsync(newcomer.Node.PrepareAsync(fresh.Prepare(), newcomer.Token)),
            ["Deposit"] = () => Refused.IfAsync(newcomer.Node.DepositAsync(fresh.DepositMessage(prepared.SealedKey), newcomer.Token)),
            ["Activate"] = () => Refused.IfAsync(halfway.Node.ActivateAsync(pending.ActivateMessage(), halfway.Token)),
            ["Confirm"] = () => Refused.IfAsync(confirming.Node.ConfirmAsync(tried.ConfirmMessage(attempt, trial), confirming.Token)),
            ["Retire"] = () => Refused.IfAsync(owner.Node.RetireAsync(former.RetireMessage(active), owner.Token)),
            ["Resume"] = () => Refused.IfAsync(sheet.Resume()),
            ["SetAddresses"] = () => Refused.IfAsync(owner.Node.SetAddressesAsync(ClientRequests.SetAddresses("a@b.example"), owner.Token)),
            ["Delete"] = () => Refused.IfAsync(owner.Node.DeleteAsync(active.DeleteMessage(RecordState.Active), owner.Token)),
        };

        await own.Node.Store.Restore.MarkBehindAsync(own.Node.Store.NowMs(), CancellationToken.None);

        await owner.Node.ConfirmAsync(active.ConfirmMessage(attempt, sequence), owner.Token);
        Assert.Equal(SheetState.Stopped, (await sheet.Stop()).State);
        await own.Node.NewUser().EndLoginsAsync(own.Node.Clock.GetUtcNow().ToUnixTimeSeconds());
        Assert.Equal(calls.Keys.Select(name => $"{name} STORAGE_UNAVAILABLE"), await CallAllAsync());
        Assert.Equal(2, (await owner.StoredAsync()).Records.Length);
        Assert.Empty((await newcomer.StoredAsync()).Records);

        await own.Node.Store.Restore.AcceptAsync(CancellationToken.None);
        Assert.Equal(calls.Keys.Select(name => $"{name} "), await CallAllAsync());

        async Task<List<string>> CallAllAsync()
        {
            List<string> results = [];
            foreach ((string name, Func<Task<Refused?>> call) in calls)
            {
                results.Add($"{name} {(await call())?.Reason}");
            }

            return results;
        }
    }
}
