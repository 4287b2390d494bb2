using Custodian.Client.Operations;
using Custodian.Client.Sheets;
using Google.Protobuf;
using static Custodian.Client.Tests.Sheets.SheetSteps;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests.Sheets;

/// <summary>The nodes for tests of apps refuse what real ones refuse (sheets.md section 5). No flow of the SDK sends these calls.</summary>
public sealed class SheetsAtTestNodesTests
{
    [Fact]
    public async Task Calls_ThatTheTokenOrTheStateDoesNotAllow_AreRefused()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        using SheetCode code = SheetCode.Parse(await set.NewClient().MakeAsync());
        using SheetKeys keys = new(code, ScriptedSet.Id);
        await using ClientCore core = set.NewCore();
        Operation login = await set.CallsAsync(core);
        Operation token = login.ByClaimKey(keys.Claim);
        (NodeId node, Header header) = (set[0].Id, (await set.NewClient().OnlySheetAsync()).Header!);
        Wire.EvaluateRequest Evaluation() =>
            new()
            {
                RecordId = ByteString.CopyFrom(header.RecordId.ToArray()),
                AttemptId = ByteString.CopyFrom(AttemptId.Draw().ToArray()),
                Blinded = ByteString.CopyFrom(keys.Claim.PublicKey[1..]),
            };

        await AssertRefusedAsync(RefusalReason.ScopeMissing, token.StopAsync(node, header.RecordId, default));
        await AssertRefusedAsync(RefusalReason.ScopeMissing, token.ClaimAsync(node, RecordId.Draw(), default));
        await AssertRefusedAsync(RefusalReason.ScopeMissing, token.Under(ScriptedSet.Id).DescribeAsync(node, default));
        await AssertRefusedAsync(RefusalReason.ScopeMissing, login.ClaimAsync(node, header.RecordId, default));
        await AssertRefusedAsync(RefusalReason.WrongState, login.ActivateAsync(node, header, keys.Claim, default));
        await AssertRefusedAsync(RefusalReason.BadSignature, login.EvaluateAsync(node, Evaluation(), default));
        await AssertRefusedAsync(RefusalReason.WrongState, login.AlsoSigningWith(keys.Claim).EvaluateAsync(node, Evaluation(), default));
        await AssertRefusedAsync(RefusalReason.WrongState, token.EvaluateAsync(node, Evaluation(), default));
        await token.ClaimAsync(node, header.RecordId, default);
        await AssertRefusedAsync(RefusalReason.Delayed, token.EvaluateAsync(node, Evaluation(), default));
        await login.StopAsync(node, header.RecordId, default);
        await AssertRefusedAsync(RefusalReason.WrongState, token.ClaimAsync(node, header.RecordId, default));
    }

    [Fact]
    public async Task Deposit_NoTermsShortWaitOrUsedCode_IsRefused()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        using SheetCode code = SheetCode.Parse(await set.NewClient().MakeAsync());
        await set.NewClient().DeleteSheetsAsync(ScriptedSet.Key);

        Assert.Equal("header.sheet", (await set.DepositAsync(code, plan => plan with { Sheet = null })).Refusal?.Field);
        Assert.Equal(
            "header.sheet.wait_s",
            (await set.DepositAsync(code, p => p with { Sheet = p.Sheet! with { Wait = Week / 8 } })).Refusal?.Field
        );
        Assert.Equal(RefusalReason.RecordConflict, (await set.DepositAsync(code, plan => plan with { Generation = 2 })).Refusal?.Reason);
    }

    [Fact]
    public async Task LetTimePass_NodeWasStoppedThroughTheWait_OpensADayAfterItsStart()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync(3, 2);
        await using CustodianClient owner = custodians.NewClient();
        using SheetCode code = SheetCode.Parse(await owner.MakeAsync());
        await using SheetHolder holder = custodians.NewHolder(code);
        await holder.ClaimAsync();
        await custodians.Nodes[0].StopAsync();
        custodians.LetTimePass(2 * Week);
        await custodians.Nodes[0].StartAsync();
        await using SheetHolder later = custodians.NewHolder(code);

        SheetStanding sheet = await later.CheckAsync();
        Assert.Equal([SheetState.Waiting, SheetState.Open, SheetState.Open], custodians.Nodes.Select(node => sheet.AtNodes[node.Id]));
        custodians.Nodes[0].LetTimePass(TimeSpan.FromDays(1));
        Assert.Equal(SheetState.Open, (await later.CheckAsync()).AtNodes[custodians.Nodes[0].Id]);
    }

    private static async Task AssertRefusedAsync<T>(RefusalReason reason, Task<Transport.Reply<T>> call)
        where T : class => Assert.Equal(reason, (await call).Outcome.Refusal?.Reason);
}
