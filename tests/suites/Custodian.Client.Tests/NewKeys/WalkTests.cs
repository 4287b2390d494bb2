using Custodian.Vault;
using static Custodian.Vault.NewKeyGoal;
using static Custodian.Vault.RootHolder;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>Walks to a new key at each level, also after the device has died before each step.</summary>
public sealed class WalkTests
{
    public static TheoryData<RootHolder, RootHolder> Levels =>
        new()
        {
            { Custodians, Custodians },
            { Service, Service },
            { Own, Own },
            { Service, Custodians },
            { Custodians, Own },
        };

    public static TheoryData<RootHolder, RootHolder, NewKeyStep> Breaks
    {
        get
        {
            TheoryData<RootHolder, RootHolder, NewKeyStep> all = [];
            foreach ((RootHolder from, RootHolder to) in Levels.Select(row => row.Data))
            {
                Array.ForEach(Enum.GetValues<NewKeyStep>(), step => all.Add(from, to, step));
            }

            return all;
        }
    }

    [Theory]
    [Trait("Stage", "client")]
    [MemberData(nameof(Levels))]
    public async Task ReplaceKey_WithEachLevel_LeavesTheFormerRootNothing(RootHolder level, RootHolder next)
    {
        await using Walker anna = await Walker.StartAsync(level);
        Assert.True(await anna.IsSharedAsync());
        List<NewKeyStep> steps = [];

        byte[] key = await anna.WalkAsync(level == next ? Theft : Move, level, next, level == Own ? anna.Root : null, steps.Add);

        Assert.Equal(Enum.GetValues<NewKeyStep>(), steps);
        Assert.Equal(next, VaultRoots.MadeFor(key));
        Assert.Empty(anna.Saved);
        await anna.AssertOverAsync(key, next);
    }

    [Theory]
    [MemberData(nameof(Breaks))]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_BrokenOffBeforeEachStep_GoesOnOnAnotherDevice(RootHolder level, RootHolder next, NewKeyStep step)
    {
        await using Walker anna = await Walker.StartAsync(level);
        NewKeyGoal goal = level == next ? Theft : Move;
        await anna.BreakOffAsync(step, goal, level, next);
        bool isDeposited = step > NewKeyStep.Deposit;
        anna.Secret = isDeposited && next == Custodians ? Walker.NewSecret : Walker.FormerSecret;

        byte[] key = !isDeposited
            ? await anna.WalkAsync(goal, level, next, level == Own ? anna.Root : null)
            : await anna.WalkAsync(goal == Theft && next != Own ? Theft : Finish, next, root: anna.File);
        if (goal == Move)
        {
            Assert.True(await anna.NewDevice().DestroyFormerKeyAsync(level, anna.Questions));
        }

        await anna.AssertOverAsync(key, next);
    }

    /// <summary>A thief has put a key beside the one that opens the vault. The older record must stay until the end.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_TheServicesNewestKeyDoesNotOpenTheVault_KeepsTheOneThatDoes()
    {
        await using Walker anna = await Walker.StartAsync(Service);
        CustodianClient thief = anna.NewDevice().Service!.Client;
        using (RecoverResult stolen = await anna.NewDevice().Service!.RecoverAsync())
        {
            EnrollOptions beside = new() { KeepFormerRecord = true };
            (await thief.ReplaceAsync(stolen, Draws.Bytes("planted", 32), Custodian.Client.Secrets.NewSecret.Public, beside)).Dispose();
        }

        await anna.BreakOffAsync(NewKeyStep.Recover, Theft, Service);
        using (RecoverResult kept = await anna.NewDevice().Service!.RecoverAsync())
        {
            Assert.Contains(kept.OtherKeys, other => other.PrivateKey.FixedTimeEquals(anna.Root));
        }

        await anna.AssertOverAsync(await anna.WalkAsync(Theft, Service), Service);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_WithoutAVault_NeedsTheFormerKeySavedAndReplacesOnlyTheKey()
    {
        await using Walker anna = await Walker.StartAsync(Custodians);

        byte[] key = await anna.WalkAsync(Theft, Custodians, hasVault: false);

        Assert.Equal(["Present secret", "require Former", "New secret"], anna.Asked);
        using RecoverResult kept = await anna.NewDevice().Custodians!.RecoverAsync(Walker.NewSecret);
        Assert.True(kept.PrivateKey.FixedTimeEquals(key) && kept.Leftovers.IsEmpty && await anna.OpensAsync(anna.Root));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Undo_AMoveThatAddedARoot_LeavesTheFormerRootAlone()
    {
        await using Walker anna = await Walker.StartAsync(Custodians);
        await anna.BreakOffAsync(NewKeyStep.Deposit, Move, Custodians, Own);

        var refused = await Assert.ThrowsAsync<NewKeyException>(() => anna.WalkAsync(Undo, Own, root: anna.File));
        Assert.Equal(anna.Root, await anna.WalkAsync(Undo, Custodians));

        Assert.Equal(NewKeyObstacle.CannotUndo, refused.Obstacle);
        using VaultClient vault = await VaultClient.OpenAsync(anna.Root, anna.Login);
        using VaultClient abandoned = await VaultClient.OpenAsync(anna.File, anna.Login);
        Assert.True(!vault.IsRootChanging && !vault.HasFormerKeys && abandoned.IsFromBeforeNewKey);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Move_WeakSecretBesideANewerRecord_RenewsUnderItToRemoveBoth()
    {
        await using Walker anna = await Walker.StartAsync(Custodians);
        anna.Secret = "123456";
        CustodianClientOptions options = anna.NewDevice().Custodians!.Options.Checked();
        options.AllowWeakSecret = true;
        await using CustodianClient lenient = new(anna.Custodians.Set, options);
        (await lenient.ChangeSecretAsync(Walker.FormerSecret, anna.Secret)).Dispose();
        using RecoverResult recovered = await lenient.RecoverAsync(anna.Secret);
        (await lenient.ReplaceAsync(recovered, "another key"u8, "another secret", new() { KeepFormerRecord = true })).Dispose();

        await anna.AssertOverAsync(await anna.WalkAsync(Move, Custodians, Own), Own);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Move_BeforeItAddsARoot_EndsNoGrantAndNoLogin()
    {
        await using Walker anna = await Walker.StartAsync(Service);

        await anna.BreakOffAsync(NewKeyStep.AddRoot, Move, Service, Custodians);

        Assert.True(await anna.IsSharedAsync());
        await anna.Thief.RefreshAsync();
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_AThiefHasLockedTheServicesRecord_GoesToAnotherLevelWithTheSpareKey()
    {
        await using Walker anna = await Walker.StartAsync(Service);
        UserServers thief = anna.NewDevice();
        using (RecoverResult stolen = await thief.Service!.RecoverAsync())
        {
            (await thief.Service.Client.ReplaceAsync(stolen, anna.Root, "the thief's", new EnrollOptions { MaxAttempts = 1 })).Dispose();
        }

        await Assert.ThrowsAsync<WrongSecretException>(() => thief.Service.RecoverAsync());

        var refused = await Assert.ThrowsAsync<NewKeyException>(() => anna.WalkAsync(Theft, Service, root: anna.Root));
        byte[] key = await anna.WalkAsync(Theft, Service, Custodians, anna.Root);

        Assert.Equal(NewKeyObstacle.ServiceLocked, refused.Obstacle);
        Assert.True(await anna.OpensAsync(key) && !await anna.OpensAsync(anna.Root));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_TheFormerRecordStays_OffersTheNewKey()
    {
        await using Walker anna = await Walker.StartAsync(Custodians);
        foreach (TestNode node in anna.Custodians.Nodes)
        {
            node.Scripted.Script.Before = (method, _) =>
                method == "Retire" ? throw RefusedCall.Because(RefusalReason.InvalidRequest) : Task.CompletedTask;
        }

        var stopped = await Assert.ThrowsAsync<NewKeyException>(() => anna.WalkAsync(Theft, Custodians));

        Assert.Equal((NewKeyObstacle.FormerKeyStays, "offer New"), (stopped.Obstacle, anna.Asked[^1]));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_TheNewSecretIsThePresentOne_ChangesNoRoot()
    {
        await using Walker anna = await Walker.StartAsync(Custodians);
        NewKeyQuestions ask = new()
        {
            Secret = (_, _) => Task.FromResult(Walker.FormerSecret.AsMemory()),
            SaveKey = (_, _) => Task.FromResult(false),
        };

        await Assert.ThrowsAsync<ArgumentException>("secret", () => anna.NewDevice().ReplaceKeyAsync(new() { Goal = Theft, Ask = ask }));

        using VaultClient vault = await VaultClient.OpenAsync(anna.Root, anna.Login);
        Assert.False(vault.IsRootChanging);
    }

    [Theory]
    [InlineData(Move, Custodians, Custodians, "NewHolder")]
    [InlineData(Move, Custodians, Service, "NewHolder")]
    [InlineData(Undo, Custodians, Own, "NewHolder")]
    [InlineData(Theft, Own, Own, "Root")]
    [InlineData(Theft, Service, Service, "Service")]
    [InlineData(Theft, Custodians, Own, "Ask.NewFile")]
    [InlineData(Theft, Custodians, Custodians, "Custodians")]
    public async Task ReplaceKey_OptionsThatDoNotFit_AreRefusedByName(NewKeyGoal goal, RootHolder level, RootHolder next, string name)
    {
        NewKeyOptions options = new()
        {
            Goal = goal,
            Holder = level,
            NewHolder = next,
            Ask = new() { SaveKey = (_, _) => Task.FromResult(true) },
        };

        var refused = await Assert.ThrowsAsync<ArgumentException>(() => new UserServers().ReplaceKeyAsync(options));

        Assert.StartsWith(name, refused.Message, StringComparison.Ordinal);
    }
}
