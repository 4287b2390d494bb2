using System.Diagnostics.Metrics;
using Custodian.Node.Tests.Api.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests the metrics of a node's calls.</summary>
public sealed class ApiMetricsTests(TestNode node) : IClassFixture<TestNode>
{
    [Fact]
    public async Task Calls_AnsweredRefusedAndFailed_AreCountedByMethodAndOutcome()
    {
        using var measured = new Measured(node.Services.GetRequiredService<IMeterFactory>());
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        await Refused.ByAsync(user.Node.EvaluateAsync(user.NewRecord().Evaluate(AttemptId.Draw()), user.Token));
        node.Hsm.FailNext(new HsmException(HsmErrorClass.Session, 0xB3, "C_Decrypt", "gone"));
        await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));

        Assert.Superset(
            new HashSet<string>
            {
                "custodian.calls method=Prepare outcome=OK",
                "custodian.calls method=Deposit outcome=OK",
                "custodian.calls method=Activate outcome=OK",
                "custodian.calls method=Evaluate outcome=RECORD_NOT_FOUND",
                "custodian.calls method=Evaluate outcome=HSM_UNAVAILABLE",
                "custodian.call.duration method=Evaluate",
                "custodian.hsm.duration operation=prepare outcome=OK",
                "custodian.hsm.duration operation=adopt outcome=OK",
                "custodian.hsm.duration operation=evaluate outcome=FAILED",
                "custodian.refunds outcome=REFUNDED",
            },
            measured.All.Select(m => m.What).ToHashSet()
        );
    }
}
