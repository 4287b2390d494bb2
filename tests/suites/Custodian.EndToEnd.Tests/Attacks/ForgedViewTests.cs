using Custodian.Client;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// One node of five shows a record of a far too high generation, or claims to be another node. The client must still use the user's
/// record. It must name the node, and sign nothing that is valid at the other one.
/// </summary>
[Collection(AttackedNodes.Collection)]
public sealed class ForgedViewTests(AttackedNodes nodes)
{
    private const int Liar = 1;
    private const ulong Highest = 1UL << 62;

    private Realm Realm => nodes.Realm;

    [Fact]
    public async Task ChangeSecret_OneNodeShowsTheHighestGeneration_TakesTheOneAfterTheOthers()
    {
        await using LyingNode front = await LyingNode.StartAsync(Realm, Realm.Nodes[Liar]);
        string subject = await nodes.EnrolAsync();
        front.Alter<DescribeResponse>(answer =>
        {
            RecordHeader header = RecordHeader.Parser.ParseFrom(answer.Records[0].Header);
            header.Generation = Highest;
            answer.Records[0].Header = header.ToByteString();
        });
        await using CustodianClient device = Realm.Client(subject, o => o.AllowPartialEnrolment = true);

        AccountDescription described = await device.DescribeAsync();
        using EnrollResult changed = await device.ChangeSecretAsync(AttackedNodes.Secret, "another secret");
        front.BeHonest();

        Assert.Equal(NodeCondition.Faulty, described.Nodes[NodeId.Parse(front.NodeId)].Condition);
        Assert.Equal(1UL, described.Record!.Generation);
        Assert.Equal(2UL, changed.Record.Generation);
        await nodes.AssertRecoversAsync(subject, "another secret", confirmed: changed.Active.Length);
    }

    [Fact]
    public async Task Recover_OneNodeCallsItselfByAnothersName_GetsNoSignatureForIt()
    {
        NodeProcess borrowed = Realm.Nodes[3];
        await using LyingNode front = await LyingNode.StartAsync(Realm, Realm.Nodes[Liar]);
        string subject = Realm.NewSubject();
        await using CustodianClient device = Realm.Client(subject);
        using EnrollResult enrolled = await device.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret);
        using var thief = new Thief(Realm, subject);
        Header header = await thief.HeaderAsync(Realm.Nodes[0]);
        front.Alter<DescribeResponse>(answer => answer.NodeId = borrowed.NodeId);

        await nodes.AssertRecoversAsync(subject);
        DeleteResult deleted = await device.DeleteAsync(enrolled.OwnerKey);

        Assert.Equal(NodeCondition.Faulty, deleted.Nodes[NodeId.Parse(front.NodeId)].Condition);
        ConfirmRequest confirm = Assert.Single(front.CallsOf(CustodyMethod.Confirm)).RequestAs<ConfirmRequest>();
        Assert.True(IsSignedFor(front.NodeId, thief.Account, header, confirm));
        Assert.False(IsSignedFor(borrowed.NodeId, thief.Account, header, confirm));
        Assert.Empty(front.CallsOf(CustodyMethod.Delete));
    }

    [Fact]
    public async Task Recover_OneNodeHandsOnAnothersAnswers_GetsNoSignatureForIt()
    {
        await using LyingNode front = await LyingNode.StartAsync(Realm, Realm.Nodes[Liar]);
        string subject = await nodes.EnrolAsync();
        using var thief = new Thief(Realm, subject);
        NodeProcess other = Realm.Nodes[3];
        Header header = await thief.HeaderAsync(other);
        front.Add(CustodyMethod.Evaluate, async (call, _) =>
            (await thief.Stub(other).EvaluateAsync(call.RequestAs<EvaluateRequest>(), thief.Headers(other))).ToByteArray()
        );

        await using CustodianClient device = Realm.Client(subject);
        using RecoverResult recovered = await device.RecoverAsync(AttackedNodes.Secret);
        SettlementReport settled = await recovered.Settlement;

        Assert.True(recovered.PrivateKey.FixedTimeEquals(AttackedNodes.Key));
        Assert.Equal([NodeId.Parse(front.NodeId)], settled.Faulty.ToArray());
        ConfirmRequest confirm = Assert.Single(front.CallsOf(CustodyMethod.Confirm)).RequestAs<ConfirmRequest>();
        Assert.True(IsSignedFor(front.NodeId, thief.Account, header, confirm));
        Assert.False(IsSignedFor(other.NodeId, thief.Account, header, confirm));
    }

    private static bool IsSignedFor(string node, AccountId account, Header header, ConfirmRequest confirm)
    {
        Assert.True(AttemptId.TryRead(confirm.AttemptId.Span, out AttemptId attempt));
        byte[] message = OwnerSignature.Message(
            SignaturePurpose.Confirm,
            NodeId.Parse(node),
            account,
            header.RecordId,
            SignatureBody.Confirm(attempt, confirm.Sequence)
        );
        return OwnerSignature.Verify(header.ConfirmPublicKey.Span, message, confirm.Signature.Span);
    }
}
