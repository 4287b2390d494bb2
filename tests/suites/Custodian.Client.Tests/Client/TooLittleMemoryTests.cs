using Custodian.Client.Operations;
using Custodian.Client.Stretching;

namespace Custodian.Client.Tests;

/// <summary>
/// A change of the secret was interrupted, so there are two records. The newer one was made on a large machine, or by a thief. This device
/// has too little memory to stretch a secret for it.
/// </summary>
public sealed class TooLittleMemoryTests
{
    [Fact]
    public async Task Recover_NewerRecordIsTooLarge_OpensTheOlderAndLeavesTheNewer()
    {
        await using ScriptedSet set = await InterruptedAsync();
        await using CustodianClient device = SmallDevice(set);

        using RecoverResult recovered = await device.RecoverAsync("old");
        await Assert.ThrowsAsync<TooLittleMemoryException>(() => device.ReplaceAsync(recovered, ScriptedSet.Key, "newest"));

        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.IsType<TooLittleMemoryException>(recovered.NewerRecordError);
        Assert.Throws<SeveralKeysException>(() => recovered.ThrowIfChangeMayLoseKey());
        recovered.ThrowIfChangeMayLoseKey(chosenKey: recovered.PrivateKey);
        await set.AssertRecoversAsync("new");
    }

    [Fact]
    public async Task Recover_SecretOfTheRecordThatIsTooLarge_SaysSoInPlaceOfWrong()
    {
        await using ScriptedSet set = await InterruptedAsync();
        await using CustodianClient device = SmallDevice(set);

        var failed = await Assert.ThrowsAsync<TooLittleMemoryException>(() => device.RecoverAsync("new"));

        Assert.Equal(19456, failed.MemoryKib);
    }

    private static async Task<ScriptedSet> InterruptedAsync()
    {
        ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAChangeAsync("Retire", 0);
        return set;
    }

    private static CustodianClient SmallDevice(ScriptedSet set)
    {
        StretchParameters tooLarge = set.At(0).Records.Single(r => r.Header.Generation == 2).Header.Kdf;
        return new(
            new ClientCore(set.Custodians(), set.NewClient().Options)
            {
                Stretch = (secret, cost, cancellation) =>
                    cost.Salt.SequenceEqual(tooLarge.Salt)
                        ? throw new InsufficientMemoryException()
                        : UserSecret.Stretch(secret, cost, cancellation),
            }
        );
    }
}
