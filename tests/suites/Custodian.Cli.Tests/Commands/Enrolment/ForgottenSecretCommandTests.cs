using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary><c>custody change-secret --forgotten</c> with the owner key in the vault.</summary>
[Trait("Stage", "client")]
public sealed class ForgottenSecretCommandTests : DeviceWithVaultTests
{
    private string KeyFile => Device.Folder["private.pem"];

    private string[] Forgotten => ["change-secret", "--forgotten", "--key", KeyFile];

    [Fact]
    public async Task Forgotten_NewDeviceHasTheKeyFileAndAVault_SetsANewSecretWithoutAFreshStart()
    {
        await BeginVaultAsync();
        await using DeviceWithVault laptop = await NewDeviceAsync();

        var changed = await laptop.PersonAsync(Forgotten, [("to go on: ", "forgotten"), .. NewSecret]);

        AssertSays(ExitCode.Done, "is the key that your custodians keep", changed);
        await laptop.DoAsync($"{DeviceWithVault.GoodSecret}\n", "recover", laptop.Folder["back.pem"]);
        Assert.Equal(File.ReadAllBytes(KeyFile), File.ReadAllBytes(laptop.Folder["back.pem"]));
        Assert.Equal(ExitCode.WrongSecret, (await laptop.ScriptAsync("secret\n", "check")).Status);
        Assert.True(await HasOwnerKeyAsync());
    }

    [Fact]
    public async Task Forgotten_FileHasAnotherKey_FindsNoOwnerKeyInTheVault()
    {
        await BeginVaultAsync();
        await using DeviceWithVault laptop = await NewDeviceAsync();
        using SecretBytes other = VaultRoots.Make(RootHolder.Custodians);
        await File.WriteAllBytesAsync(KeyFile, other.Memory);

        AssertSays(ExitCode.Conflict, "this device does not have the owner key", await laptop.PersonAsync(Forgotten));
        await laptop.DoAsync("secret\n", "check");
    }

    [Fact]
    public async Task Forgotten_VaultDoesNotAnswer_SaysSoAndNamesNoFreshStart()
    {
        await BeginVaultAsync();
        await using DeviceWithVault laptop = await NewDeviceAsync();
        Device.Vault.Script.Accepts = _ => false;

        var refused = await laptop.PersonAsync(Forgotten);

        AssertSays(ExitCode.TokenRefused, "vault", refused);
        Assert.DoesNotContain("start-over", refused.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("secret\nanother\n", "change-secret")]
    [InlineData("secret\n", "renew")]
    public async Task Change_MakesANewRecord_GivesTheVaultItsOwnerKey(string secrets, string command)
    {
        await BeginVaultAsync();

        await Device.DoAsync(secrets, command);

        Assert.True(await HasOwnerKeyAsync());
    }

    [Fact]
    public async Task Check_VaultMissedAChange_GivesItTheOwnerKey()
    {
        await BeginVaultAsync();
        Device.HasVaultToken = false;
        await Device.DoAsync("secret\n", "renew");
        Device.HasVaultToken = true;
        Assert.False(await HasOwnerKeyAsync());

        await Device.DoAsync("secret\n", "check");

        Assert.True(await HasOwnerKeyAsync());
    }

    private async Task BeginVaultAsync()
    {
        await Device.DoAsync("secret\n", "enroll", "--new-key", KeyFile);
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", KeyFile);
        await Device.DoAsync("", "vault", "contact");
    }

    private async Task<DeviceWithVault> NewDeviceAsync()
    {
        DeviceWithVault laptop = await Device.AnotherAsync();
        await laptop.DoAsync("", "vault", "setup", laptop.VaultFile);
        return laptop;
    }

    private async Task<bool> HasOwnerKeyAsync()
    {
        using SecretBytes root = new(await File.ReadAllBytesAsync(KeyFile));
        await using CustodianClient custodians = Device.Custodians.Set.NewClient();
        return await new UserServers { Custodians = custodians, Vault = Device.Vault.OptionsFor("anna") }.CanChangeForgottenSecretAsync(
            root
        );
    }
}
