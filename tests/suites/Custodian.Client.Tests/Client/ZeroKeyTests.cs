using Custodian.Client.Operations;

namespace Custodian.Client.Tests;

/// <summary>A key of only zeros is a buffer that was wiped. Version 1.5 stored such keys.</summary>
public sealed class ZeroKeyTests
{
    private static readonly byte[] s_zeros = new byte[32];

    [Fact]
    public async Task AnyCall_NewKeyOfOnlyZeros_IsRefusedAndTheKeyStays()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        CustodianClient client = set.NewClient();
        await Assert.ThrowsAsync<ArgumentException>("key", () => client.EnrollAsync(s_zeros, "secret"));
        using SecretBytes owner = await set.EnrolAsync(ScriptedSet.Key, "secret");
        using RecoverResult recovered = await client.RecoverAsync("secret");
        await recovered.Settlement;

        await Assert.ThrowsAsync<ArgumentException>("key", () => client.ReplaceAsync(owner, s_zeros, "other"));
        await Assert.ThrowsAsync<ArgumentException>("key", () => client.ReplaceAsync(recovered, s_zeros, "other"));
        await Assert.ThrowsAsync<ArgumentException>("key", () =>
            client.BeginSheetAsync(s_zeros, new() { Kind = SheetKind.Drawer, KeyIsRandom = true })
        );

        Assert.Equal(["secret"], await set.WorkingSecretsAsync("secret", "other"));
    }

    [Fact]
    public async Task Recover_StoredKeyOfOnlyZeros_OpensAndGetsANewSecret()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        CustodianClient client = set.NewClient();
        await using ClientCore core = new(set.Custodians(), client.Options);
        await UncheckedEnrolment.RunAsync(core, s_zeros, "secret");

        using RecoverResult recovered = await client.RecoverAsync("secret");
        (await client.ReplaceAsync(recovered, s_zeros, "other")).Dispose();

        using RecoverResult again = await client.RecoverAsync("other");
        Assert.True(again.PrivateKey.FixedTimeEquals(s_zeros));
    }
}
