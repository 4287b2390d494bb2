using System.Text.Json.Nodes;
using Custodian.Vault;
using Custodian.Vault.Protocol;
using static Custodian.Vault.NewKeyGoal;
using static Custodian.Vault.RootHolder;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>A new key, and then the vault is again under a former one. A client cannot tell a restored backup from a forgery.</summary>
public sealed class RestoredVaultTests
{
    [Theory]
    [Trait("Stage", "client")]
    [InlineData(Custodians, Custodians, Finish)]
    [InlineData(Service, Service, Finish)]
    [InlineData(Service, Service, Theft)]
    [InlineData(Service, Own, Finish)]
    [InlineData(Custodians, Own, Finish)]
    [InlineData(Own, Own, Theft)]
    public async Task Open_WithTheNewKey_OnlyReadsUntilTheNextWalk(RootHolder level, RootHolder next, NewKeyGoal again)
    {
        await using Walker anna = await Walker.StartAsync(level);
        anna.SavesKeys = false;
        byte[] key = await anna.WalkAsync(level == next ? Theft : Move, level, next, level == Own ? anna.Root : null);
        string invitation = await GoBackAsync(anna, key);

        using VaultClient restored = await VaultClient.OpenAsync(key, anna.Login);

        Assert.True(restored is { IsFromBeforeNewKey: true, HasFormerKeys: true } && await anna.OpensAsync(key));
        Assert.Equal("Lease", Assert.Single(restored.List()).Card.Name);
        Assert.Equal(VaultCause.BeforeNewKey, (await Assert.ThrowsAsync<VaultException>(() => PutAsync(restored, "More"))).Cause);

        anna.Secret = Walker.NewSecret;
        byte[] last = await anna.WalkAsync(again, next, root: key);

        using VaultClient vault = await VaultClient.OpenAsync(last, anna.Login);
        await vault.GetAsync(vault.List()[0].Id, Stream.Null);
        await PutAsync(vault, "More");
        Assert.Equal(again == Finish, last.SequenceEqual(key));
        Assert.False(vault.IsFromBeforeNewKey || vault.Invitation == invitation || await anna.OpensAsync(anna.Root));
    }

    [Theory]
    [InlineData(Custodians, Finish)]
    [InlineData(Service, Theft)]
    public async Task Walk_WithTheKeyFileOfAnAbandonedMove_IsRefusedAndTheKeptKeyStillOpens(RootHolder level, NewKeyGoal goal)
    {
        await using Walker anna = await Walker.StartAsync(level);
        await anna.BreakOffAsync(NewKeyStep.AddRoot, Move, level, Own);

        var refused = await Assert.ThrowsAsync<NewKeyException>(() => anna.WalkAsync(goal, Own, root: anna.File));

        Assert.Equal(NewKeyObstacle.AbandonedKeyFile, refused.Obstacle);
        Assert.True(await anna.OpensAsync(anna.Root));
    }

    /// <summary>The operator could show such a state to a new device later, and the thief would read what that device stores.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task Finish_BrokenOffBeforeTheKeysAreReplaced_HasPutNothingUnderTheNewKey()
    {
        await using Walker anna = await Walker.StartAsync(Service);
        byte[] key = await anna.WalkAsync(Theft, Service);
        await GoBackAsync(anna, key);

        await anna.BreakOffAsync(NewKeyStep.ReplaceKeys, Finish, Service);

        using VaultClient vault = await VaultClient.OpenAsync(key, anna.Login);
        Assert.True(vault.IsFromBeforeNewKey);
        Assert.NotNull(Assert.Single(vault.Shares).Withdrawn);
        await anna.WalkAsync(Finish, Service);
        await vault.RefreshAsync();
        await PutAsync(vault, "More");
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Open_OnADeviceThatSawTheNewKey_RefusesUntilToldAndThenNamesTheLoss()
    {
        await using Walker anna = await Walker.StartAsync(Service);
        byte[] key = await anna.WalkAsync(Theft, Service);
        VaultOptions device = anna.Login with { Store = new MemoryVaultStore() };
        (await VaultClient.OpenAsync(key, device)).Dispose();
        await GoBackAsync(anna, key);

        var refused = await Assert.ThrowsAsync<VaultException>(() => VaultClient.OpenAsync(key, device));
        using VaultClient believing = await VaultClient.OpenAsync(key, device with { DiscardStore = true });
        using VaultClient later = await VaultClient.OpenAsync(key, device);

        Assert.Equal(VaultFailure.Untrustworthy, refused.Failure);
        Assert.Equal("Born", Assert.Single(believing.Lost!.Items).Card.Name);
        Assert.True(later.IsFromBeforeNewKey && VaultClient.IsKnownRoot(key, device.Vault, device.Store));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Open_AfterNineWalks_GoesBackEightRoots()
    {
        await using Walker anna = await Walker.StartAsync(Own);
        List<byte[]> roots = [anna.Root];
        while (roots.Count < 10)
        {
            roots.Add(await anna.WalkAsync(Theft, Own, root: roots[^1]));
        }

        await GoBackAsync(anna, roots[9]);

        Assert.Equal(roots[8].Length, roots[9].Length);
        Assert.True(await anna.OpensAsync(roots[8]));
        Assert.False(await anna.OpensAsync(roots[9]));
    }

    [Theory]
    [Trait("Stage", "client")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ReplaceKey_WithAnAppsKey_OffersTheFormerOneAndAddsLinesOnlyIfAllowed(bool mayExtend)
    {
        await using Walker anna = await Walker.StartAsync(Custodians);
        using SecretBytes own = VaultRoots.Make(Custodians);
        NewKeyOptions options = new()
        {
            Goal = Theft,
            Ask = anna.Questions,
            NewKey = own,
            MayExtendNewKey = mayExtend,
        };

        using NewKeyResult done = await anna.NewDevice().ReplaceKeyAsync(options);

        await GoBackAsync(anna, done.Key.Span.ToArray());
        Assert.Equal([anna.Root], anna.Saved);
        Assert.Equal((mayExtend, mayExtend), (!done.Key.FixedTimeEquals(own), await anna.OpensAsync(done.Key.Span.ToArray())));
    }

    [Fact]
    public void CarriedKeys_OfTheSharedVector_AreWrittenAndRead()
    {
        JsonNode vector = JsonNode.Parse(Repository.Read("docs/spec/vectors/new-key-v1.json"))!["carrying"]!;
        byte[][] keys = [.. vector["keys"]!.AsArray().Select(key => Convert.FromHexString((string)key!))];
        byte[] plain = Encoding.ASCII.GetBytes((string)vector["plain"]!);
        Assert.True(ObjectHash.TryParse((string)vector["signing"]!, out ObjectHash signing));

        byte[] root = Carrying(plain, keys[0], earlier: Carrying(Draws.Bytes("earlier", 32), keys[1], earlier: []), signing);

        Assert.Equal((string)vector["root"]!, Encoding.ASCII.GetString(root));
        using var read = CarriedKeys.Of(root);
        Assert.Equal(keys, read.All);
    }

    [Fact]
    public void CarriedKeys_OfARootWithAnyByteChangedAddedOrCutOff_AreNone()
    {
        byte[] key = Draws.Bytes("former", 32);
        byte[] root = Carrying(Draws.Bytes("root", 40), key, earlier: Carrying(key, key, earlier: []), ObjectHash.Of("any key"));

        foreach (int at in Enumerable.Range(0, root.Length))
        {
            using var changed = CarriedKeys.Of([.. root[..at], (byte)(root[at] ^ 1), .. root[(at + 1)..]]);
            using var longer = CarriedKeys.Of([.. root[..at], (byte)'\n', .. root[at..]]);
            using var shorter = CarriedKeys.Of(root.AsSpan(0, at));
            Assert.Empty(changed.All.Concat(longer.All).Concat(shorter.All));
        }
    }

    private static byte[] Carrying(byte[] root, byte[] key, byte[] earlier, ObjectHash? signing = null)
    {
        using var carried = CarriedKeys.Of(earlier);
        return carried.PassOn(root, key, signing);
    }

    private static Task<VaultItem> PutAsync(VaultClient vault, string name) =>
        vault.PutAsync(new MemoryStream([1, 2, 3]), new VaultCard(name, "application/octet-stream"));

    /// <summary>Leaves Anna with an account under her first root, with one shared item. Returns its invitation.</summary>
    private static async Task<string> GoBackAsync(Walker anna, byte[] key)
    {
        using VaultClient present = await VaultClient.OpenAsync(key, anna.Login);
        await present.DeleteAccountAsync();
        using VaultClient former = await VaultClient.OpenAsync(anna.Root, anna.Login with { CreateAccount = true });
        using VaultClient bank = await VaultClient.OpenAsync(Draws.Bytes("bank", 32), anna.Vault.OptionsFor("bank"));
        VaultItem lease = await PutAsync(former, "Lease");
        VaultContact reader = await former.AddContactAsync("Bank", bank.Invitation);
        await former.ShareAsync(lease.Id, reader, new VaultConsent("to check it", "Bank", "I agree"), former.Now.AddDays(30));
        return former.Invitation;
    }
}
