using Custodian.Vault;
using Custodian.Vault.Accounts;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>Tests when a former key may be destroyed, and when a vault may begin under a key.</summary>
public sealed class FormerKeyTests
{
    [Fact]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_OfAKeyThatWasMadeForTheVault_OffersNoFile()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        anna.SavesKeys = false;

        await anna.WalkAsync(NewKeyGoal.Theft, RootHolder.Custodians);

        Assert.Equal(["Present secret", "New secret"], anna.Asked);
    }

    [Fact]
    public async Task ReplaceKey_TheUserDeclinesAKeyThatNoClientMade_Stops()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians, Draws.Bytes("own key", 32));
        anna.SavesKeys = false;

        var stopped = await Assert.ThrowsAsync<NewKeyException>(() => anna.WalkAsync(NewKeyGoal.Theft, RootHolder.Custodians));

        Assert.Equal((NewKeyObstacle.Declined, "require Former"), (stopped.Obstacle, anna.Asked[^1]));
    }

    [Theory]
    [Trait("Stage", "client")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Destroy_AKeyThatOpensAVaultThatWasSetAside_NeedsItSaved(bool isInWalk)
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Service);
        OlderAccount older = new()
        {
            Keyrings = { ByteString.CopyFromUtf8((await ShownKeyrings.AskAsync(anna.Login, default)).Present[0]) },
        };
        anna.SavesKeys = false;
        void SetAside() => anna.Vault.Script.Open = honest => honest.Append(new OpenResponse { Older = older });

        var stopped = await Assert.ThrowsAsync<NewKeyException>(async () =>
        {
            if (isInWalk)
            {
                await anna.WalkAsync(NewKeyGoal.Move, RootHolder.Service, RootHolder.Own, onStep: step =>
                {
                    if (step == NewKeyStep.DestroyFormer)
                    {
                        SetAside();
                    }
                });
            }

            await anna.BreakOffAsync(NewKeyStep.DestroyFormer, NewKeyGoal.Move, RootHolder.Service, RootHolder.Own);
            SetAside();
            await anna.NewDevice().DestroyFormerKeyAsync(RootHolder.Service, anna.Questions);
        });

        Assert.Equal((NewKeyObstacle.Declined, "require Former"), (stopped.Obstacle, anna.Asked[^1]));
        anna.SavesKeys = true;
        Assert.True(await anna.NewDevice().DestroyFormerKeyAsync(RootHolder.Service, anna.Questions));
        Assert.Equal([anna.Root], anna.Saved);
        Assert.Null((await anna.NewDevice().Service!.DescribeAsync()).Record);
    }

    [Fact]
    public async Task DestroyFormerKey_AKeyThatOpensNothing_IsStillOffered()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Service);
        await anna.BreakOffAsync(NewKeyStep.DestroyFormer, NewKeyGoal.Move, RootHolder.Service, RootHolder.Own);
        anna.Asked.Clear();
        anna.SavesKeys = false;

        Assert.True(await anna.NewDevice().DestroyFormerKeyAsync(RootHolder.Service, anna.Questions));

        Assert.Equal(["offer Former"], anna.Asked);
    }

    [Fact]
    public async Task DestroyFormerKey_TheLevelKeepsThePresentKey_LeavesIt()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Service);

        Assert.False(await anna.NewDevice().DestroyFormerKeyAsync(RootHolder.Service, anna.Questions));

        Assert.NotNull((await anna.NewDevice().Service!.DescribeAsync()).Record);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task MayBeginVault_InTheMiddleOfAWalk_IsFalseForBothKeys()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        CustodianClient custodians = anna.NewDevice().Custodians!;
        using RecoverResult before = await custodians.RecoverAsync(Walker.FormerSecret);
        await before.Settlement;
        await anna.BreakOffAsync(NewKeyStep.Settle, NewKeyGoal.Theft, RootHolder.Custodians);

        using RecoverResult former = await custodians.RecoverAsync(Walker.FormerSecret);
        using RecoverResult next = await custodians.RecoverAsync(Walker.NewSecret);

        Assert.Equal([true, false, false], new[] { before, former, next }.Select(VaultRoots.MayBeginVault));
        Assert.True(VaultRoots.IsBeingReplaced(former) && VaultRoots.IsWalkUnfinished(next));
    }
}
