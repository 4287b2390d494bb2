using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>An attacker has the user's token for a node at which the user has no record, and stores a record there.</summary>
[Collection(AttackedNodes.Collection)]
[Trait("Stage", "endtoend-attacks")]
public sealed class SquattingTests(AttackedNodes nodes)
{
    private const int Empty = 4;
    private const ulong FarAbove = 1UL << 33;

    private Realm Realm => nodes.Realm;

    private NodeProcess Squatted => Realm.Nodes[Empty];

    [Theory]
    [InlineData(1)]
    [InlineData(FarAbove)]
    public async Task Enrol_ANodeIsSquatted_NamesItAndSucceedsWithoutItWhereTheCallerAllows(ulong generation)
    {
        string subject = Realm.NewSubject();
        await SquatAsync(subject, generation, Squatted);
        await using CustodianClient strict = Realm.Client(subject);
        await using CustodianClient lenient = Realm.Client(subject, o => o.AllowPartialEnrolment = true);

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() =>
            strict.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret)
        );
        using EnrollResult enrolled = await lenient.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret);

        Assert.Contains(Squatted.NodeId, refused.Message, StringComparison.Ordinal);
        NodeOutcome squatted = refused.Nodes[NodeId.Parse(Squatted.NodeId)];
        Assert.Equal(NodeCondition.NotAsked, squatted.Condition);
        Assert.Contains("owner key is not known", squatted.Explanation, StringComparison.Ordinal);
        Assert.Equal(4, enrolled.Active.Length);
        await nodes.AssertRecoversAsync(subject, confirmed: 4);
    }

    [Theory]
    [LongData(1)]
    [InlineData(FarAbove)]
    public async Task Recover_TheNodeThatMissedTheEnrolmentIsSquatted_GivesTheKeyAndTheSecretCanBeChanged(ulong generation)
    {
        string subject = Realm.NewSubject();
        await using (CustodianClient device = Realm.Client(subject, o => Without(o, subject, Squatted)))
        {
            (await device.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret)).Dispose();
        }

        await SquatAsync(subject, generation, Squatted);

        await using CustodianClient later = Realm.Client(subject, o => o.AllowPartialEnrolment = true);
        using RecoverySession session = await later.PrepareRecoveryAsync();
        Assert.Equal((1UL, 10), (session.Record.Generation, session.AttemptsLeft));
        using EnrollResult changed = await later.ChangeSecretAsync(AttackedNodes.Secret, "another secret");

        Assert.Equal(4, changed.Active.Length);
        await nodes.AssertRecoversAsync(subject, "another secret", confirmed: 4);
    }

    [Fact]
    public async Task Enrol_TwoNodesAreSquattedWithOneRecord_IsRefusedAndLeavesNothing()
    {
        string subject = Realm.NewSubject();
        await SquatAsync(subject, 7, Realm.Nodes[3], Squatted);
        using var thief = new Thief(Realm, subject);
        await using CustodianClient device = Realm.Client(subject, o => o.AllowPartialEnrolment = true);

        // Three nodes are free. That is too few, because a record must survive the loss of one node.
        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() =>
            device.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret)
        );

        Assert.Contains(Squatted.NodeId, refused.Message, StringComparison.Ordinal);
        Assert.Equal(2, refused.Nodes.Values.Count(n => n.Condition == NodeCondition.NotAsked));
        Assert.All(await thief.DescribeAsync(Realm.Nodes[0]), r => Assert.Equal(Protocol.Wire.RecordState.Destroyed, r.State));
        await Assert.ThrowsAsync<RecordNotFoundException>(() => device.RecoverAsync(AttackedNodes.Secret));
    }

    [Fact]
    public async Task Enrol_ANodeHasOnlyTombstonesOfHugeGenerations_SucceedsOnceItsOperatorForgetsThem()
    {
        string subject = Realm.NewSubject();
        await SpoilAsync(subject, Squatted);
        await using CustodianClient device = Realm.Client(subject);
        await Assert.ThrowsAsync<EnrollmentRefusedException>(() => device.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret));
        string[] account = ["--set", Realm.SetId, "--issuer", Realm.Issuer.Name, "--subject", subject];
        Expect.ExitCode(3, await Squatted.RunAsync(["account", "destroy", "--yes", .. account]));

        Expect.Success(await Squatted.RunAsync(["account", "destroy", "--yes", "--forget", .. account]));
        using EnrollResult enrolled = await device.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret);

        Assert.Equal(5, enrolled.Active.Length);
        await nodes.AssertRecoversAsync(subject);
    }

    /// <summary>Stores and deletes one record more than the node keeps tombstones.</summary>
    private async Task SpoilAsync(string subject, NodeProcess node)
    {
        using var thief = new Thief(Realm, subject);
        for (int i = 0; i <= Limits.TombstonesKept; i++)
        {
            using ForgedRecord own = ForgedRecord.Make(Realm, thief.Account, f => f with { Generation = FarAbove });
            await thief.DepositAsync(node, own);
            await thief.DeleteAsync(node, own);
        }
    }

    private async Task SquatAsync(string subject, ulong generation, params NodeProcess[] squatted)
    {
        using var thief = new Thief(Realm, subject);
        using ForgedRecord own = ForgedRecord.Make(Realm, thief.Account, f => f with { Generation = generation });
        foreach (NodeProcess node in squatted)
        {
            await thief.DepositAsync(node, own);
            await thief.ActivateAsync(node, own.Header, own.Keys.Owner);
        }
    }

    private void Without(CustodianClientOptions options, string subject, NodeProcess missing)
    {
        options.AllowPartialEnrolment = true;
        options.Token = (node, _) =>
            node.Value == missing.NodeId
                ? throw new InvalidOperationException("no token for this node")
                : ValueTask.FromResult(Realm.Issuer.TokenFor(node.Value, subject));
    }
}
