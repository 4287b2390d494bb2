using Custodian.Client;
using Custodian.Vault;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>A thief has a device with an open vault, and the owner begins to replace the key.</summary>
[Trait("Stage", "endtoend-attacks")]
public sealed class LockOutTests
{
    private const string Secret = "four words make sense";

    [Fact]
    public async Task ReplaceKey_TwoCustodiansAreDown_LeavesTheThiefsOpenVaultNothingToReadAndTheOwnerTheirWayIn()
    {
        await using Realm realm = await Realm.StartAsync(5, threshold: 3);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await vault.StartAsync();
        string keyFile = realm.NewKey();
        byte[] root = await File.ReadAllBytesAsync(keyFile);
        await realm.EnrolAsync("anna", Secret, keyFile);
        string stolenLogin = realm.Issuer.TokenFor(WitnessedVault.Name, "anna", claims =>
            (claims["scope"], claims["iat"]) = ("vault", (long)claims["iat"]! - 60)
        );
        using VaultClient thief = await VaultClient.OpenAsync(
            root,
            vault.OptionsFor("anna") with
            {
                Token = _ => ValueTask.FromResult(stolenLogin),
            }
        );
        VaultItem passport = await WitnessedVault.PutAsync(thief, "passport");
        await thief.GetAsync(passport.Id, Stream.Null);
        await Task.WhenAll(realm.Nodes[3].StopAsync(), realm.Nodes[4].StopAsync());

        await using CustodianClient custodians = realm.Client("anna");
        UserServers servers = new() { Custodians = custodians, Vault = vault.OptionsFor("anna") };
        using SecretBytes held = new(root);
        NewKeyQuestions ask = new()
        {
            Secret = (_, _) => throw new InvalidOperationException("no secret is needed"),
            SaveKey = (_, _) => throw new InvalidOperationException("no key is destroyed"),
        };
        var stopped = await Assert.ThrowsAsync<NewKeyException>(() =>
            servers.ReplaceKeyAsync(
                new()
                {
                    Goal = NewKeyGoal.Theft,
                    Root = held,
                    Ask = ask,
                }
            )
        );

        Assert.Equal(NewKeyObstacle.NodesMissing, stopped.Obstacle);
        Assert.True((await Assert.ThrowsAsync<VaultException>(() => thief.GetAsync(passport.Id, Stream.Null))).IsLoginEnded);
        Assert.True((await Assert.ThrowsAsync<VaultException>(() => thief.RefreshAsync())).IsLoginEnded);
        using RecoverResult recovered = await custodians.RecoverAsync(Secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(root));
        using VaultClient owner = await VaultClient.OpenAsync(root, vault.OptionsFor("anna"));
        await owner.GetAsync(passport.Id, Stream.Null);
    }
}
