using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Health;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests the answers of a node whose database is full, or was edited by somebody.</summary>
[Trait("Database", "Both")]
public sealed class CustodyStorageTests
{
    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Deposit_DatabaseFull_IsStorageUnavailableAndReadsGoOn()
    {
        await using Limited served = await Limited.StartAsync(new TestNode { MaxPages = 60 });
        TestNode node = served.Node;
        (TestUser first, ClientRecord stored) = await node.EnrolAsync();
        int before = (await first.AuditedAsync()).Count;

        (TestUser user, Refused refused) = await FillAsync(node);

        Assert.Equal(
            ("STORAGE_UNAVAILABLE", "STORAGE_UNAVAILABLE", StatusCode.Unavailable),
            (refused.Reason, refused.Text, refused.Status)
        );
        Assert.Empty((await user.DescribeAsync()).Records);
        Assert.Equal(stored.Header.Bytes.ToArray(), (await first.DescribeAsync()).Records[0].Header.ToByteArray());
        Assert.Equal(before, (await first.AuditedAsync()).Count);
        IReadOnlyList<string> warnings = node.Log.TakeWarnings();
        Assert.Equal(3, warnings.Count);
        Assert.All(warnings, w => Assert.Contains("the database failed, Full", w, StringComparison.Ordinal));
        Assert.Contains("the node is not ready", warnings[0], StringComparison.Ordinal);
        Assert.Equal("the database is full", node.Readiness.Current.Faults[ReadinessPart.Storage]);
        Assert.Contains(refused.RequestId, warnings[2], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Evaluate_ChargesErasedBehindTheNodesBack_IsStorageUnavailableAndLoggedAsTampered()
    {
        await using Limited served = await Limited.StartAsync(new TestNode());
        TestNode node = served.Node;
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        await user.EvaluateAsync(record, AttemptId.Draw());
        await node.Store.Database.WriteApartAsync(
            sql => sql.Run("UPDATE records SET charges = ?1", Array.Empty<byte>()),
            CancellationToken.None
        );

        Refused evaluate = await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));
        Refused describe = await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token));

        Assert.Equal(("STORAGE_UNAVAILABLE", "STORAGE_UNAVAILABLE"), (evaluate.Reason, describe.Reason));
        IReadOnlyList<string> warnings = node.Log.TakeWarnings();
        Assert.Equal(2, warnings.Count);
        Assert.All(warnings, w => Assert.StartsWith("Critical: ", w, StringComparison.Ordinal));
        (TestUser other, ClientRecord unharmed) = await node.EnrolAsync();
        Assert.Equal(RecordState.Active, (await other.StoredAsync()).Find(unharmed.Id)!.State);
    }

    private static async Task<(TestUser User, Refused Refused)> FillAsync(TestNode node)
    {
        while (true)
        {
            TestUser user = node.NewUser();
            ClientRecord record = new(1, account: user.Account, envelopeSize: 65536);
            PrepareResponse prepared = await user.Node.PrepareAsync(record.Prepare(), user.Token);
            try
            {
                await user.Node.DepositAsync(record.DepositMessage(prepared.SealedKey), user.Token);
            }
            catch (RpcException)
            {
                return (user, await Refused.ByAsync(user.Node.DepositAsync(record.DepositMessage(prepared.SealedKey), user.Token)));
            }
        }
    }
}
