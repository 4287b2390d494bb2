using System.Collections.Concurrent;
using Custodian.Client;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// The nodes hold two generations of a record, because a change of the secret was interrupted before its Retires. Only the
/// replace_signature proves that the newer record may replace the older one. One node of five lies about that.
/// </summary>
[Collection(AttackedNodes.Collection)]
[Trait("Stage", "endtoend-attacks")]
public sealed class LiesBesideAnOlderRecordTests(AttackedNodes nodes)
{
    private const int Liar = 1;
    private const string NewSecret = "another secret";

    private Realm Realm => nodes.Realm;

    [Theory]
    [InlineData("records.replace_signature")]
    [LongData("records.replaces_record_id")]
    public async Task Recover_OneNodeLiesInWhoLetTheNewerRecordReplace_TheNewerIsChosenAnyway(string field)
    {
        LyingNode[] fronts = await Task.WhenAll(Realm.Nodes.Select(n => LyingNode.StartAsync(Realm, n)));
        try
        {
            Array.ForEach(fronts, f => f.Add(CustodyMethod.Retire, (_, _) => Task.FromResult(new Wire.RetireResponse().ToByteArray())));
            string subject = await nodes.EnrolAsync();
            await using CustodianClient device = Realm.Client(subject);
            (await device.ChangeSecretAsync(AttackedNodes.Secret, NewSecret)).Dispose();
            await AssertTheNewerIsChosenAsync(device, NodeId.Parse(fronts[Liar].NodeId));

            // A recovery cancels the Describe of a slow node, so the last one may have no answer.
            byte[] anothers = NewestFirst(fronts[Liar + 1].CallsOf(CustodyMethod.Describe).Last(c => c.Answer is not null).Answer!);

            ConcurrentBag<Lie> told = [];
            Lie lie = new(CustodyMethod.Describe, field, default);
            fronts[Liar]
                .Add(CustodyMethod.Describe, async (_, next) =>
                {
                    Lie telling = lie;
                    byte[] honest = NewestFirst(await next());
                    byte[]? lied = telling.Tell(honest, anothers);
                    if (lied is not null)
                    {
                        told.Add(telling);
                    }

                    return lied ?? honest;
                });
            foreach (Lie made in Lie.In(CustodyMethod.Describe).Where(l => l.Path == field))
            {
                lie = made;
                await AssertTheNewerIsChosenAsync(device, NodeId.Parse(fronts[Liar].NodeId));
                Assert.Equal(made.Falsehood == Falsehood.Anothers && field == "records.replaces_record_id", !told.Contains(made));
            }
        }
        finally
        {
            foreach (LyingNode front in fronts)
            {
                await front.DisposeAsync();
            }
        }
    }

    private static async Task AssertTheNewerIsChosenAsync(CustodianClient device, NodeId liar)
    {
        AccountDescription described = await device.DescribeAsync();
        Assert.Equal((2UL, 1UL), (described.Record!.Generation, Assert.Single(described.OtherRecords).Generation));
        using RecoverResult recovered = await device.RecoverAsync(NewSecret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(AttackedNodes.Key), "another key came back");
        Assert.Equal((2UL, false), (recovered.Record.Generation, recovered.IsOlderRecord));
        SettlementReport settled = await recovered.Settlement;

        // The client cannot tell this lie from a node that took part in another change.
        Assert.Equal((NodeCondition.Answered, NodeCondition.Answered), (described.Nodes[liar].Condition, settled.Nodes[liar].Condition));
        Assert.Empty(settled.Faulty);
    }

    /// <summary>Puts the newer record first, because the test changes the first one.</summary>
    private static byte[] NewestFirst(byte[] described)
    {
        var answer = LyingCall.Parse<Wire.DescribeResponse>(described);
        Wire.RecordStatus[] records = [.. answer.Records.OrderByDescending(GenerationOf)];
        answer.Records.Clear();
        answer.Records.Add(records);
        return answer.ToByteArray();
    }

    private static ulong GenerationOf(Wire.RecordStatus status)
    {
        Assert.True(Header.TryParse(status.Header.Span, out Header? header, out _));
        return header.Generation;
    }
}
