using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary>Tests <c>custody enroll --new-key</c>, and that the vault needs no setup of its root.</summary>
public sealed class NewKeyTests : DeviceWithVaultTests
{
    private string Key => Device.Folder["private.pem"];

    [Fact]
    public async Task Enroll_WithANewKey_OpensTheVaultHereAndAfterARecovery()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);

        await Device.DoAsync("secret\n", "enroll", "--new-key", Key);
        Assert.Equal("", await Device.DoAsync("", "vault", "put", "--name", "Born", "--text", "1990-04-17", "--quiet"));

        using var usable = ECDsa.Create();
        usable.ImportFromPem(await File.ReadAllTextAsync(Key));
        Assert.Matches("^Random [0-9a-f]{64}$", (await File.ReadAllLinesAsync(Key))[1]);
        Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(Key) == (UnixFileMode.UserRead | UnixFileMode.UserWrite));
        await using DeviceWithVault next = await Device.AnotherAsync();
        await next.DoAsync("", "vault", "setup", next.VaultFile);
        await next.DoAsync("secret\n", "recover", next.Folder["back.pem"]);
        AssertSays(ExitCode.Done, "1990-04-17", await next.ScriptAsync("", "vault", "list"));

        await File.WriteAllTextAsync(next.Folder["back.pem"], SampleKey.Of("another"));
        AssertSays(ExitCode.Done, "1990-04-17", await next.PersonAsync(["vault", "list"], ("secret of your key: ", "secret")));
    }

    /// <summary>Every device has a vault after its setup, also that of a person who never uses it.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task Enroll_WhileTheVaultIsNeverUsed_LeadsToNoWarningAndNoRefusal()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        await Device.DoAsync("secret\n", "enroll", "--new-key", Key);

        Assert.DoesNotContain("warning", await Device.DoAsync("secret\n", "check"), StringComparison.Ordinal);
        await Device.DoAsync("secret\n", "delete", "--yes");
        await Device.DoAsync("secret\n", "enroll", "--new-key", Device.Folder["second.pem"]);
        await Device.DoAsync("", "vault", "contact");
    }

    [Fact]
    public async Task Enroll_WithANewKeyBesideAFileOrARecord_ChangesNothing()
    {
        string own = Device.Key("own");

        AssertSays(ExitCode.Output, "is there already", await Device.ScriptAsync("secret\n", "enroll", "--new-key", own));
        AssertSays(ExitCode.Usage, "name one file", await Device.ScriptAsync("secret\n", "enroll", own, "--new-key", Key));
        AssertSays(ExitCode.Usage, "name a file", await Device.ScriptAsync("secret\n", "enroll"));
        await Device.DoAsync("secret\n", "enroll", own);
        AssertSays(ExitCode.Conflict, "already", await Device.ScriptAsync("secret\n", "enroll", "--new-key", Key));

        Assert.Equal(SampleKey.Of("own"), await File.ReadAllTextAsync(own));
        Assert.Empty(Directory.GetFiles(Device.Folder[""], "*private.pem*"));
    }

    [Fact]
    public async Task Enroll_WithANewKeyWhileAVaultExistsOrIsSilent_MakesNoKey()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        Device.Vault.Script.Accepts = _ => false;
        AssertSays(ExitCode.TokenRefused, "may have a vault", await Device.ScriptAsync("secret\n", "enroll", "--new-key", Key));

        Device.Vault.Script.Accepts = _ => true;
        (await VaultClient.OpenAsync(ScriptedSet.Key, Device.Vault.OptionsFor("anna"))).Dispose();
        AssertSays(ExitCode.Conflict, "you have a vault", await Device.ScriptAsync("secret\n", "enroll", "--new-key", Key));

        Assert.False(File.Exists(Key));
        Assert.All(Device.Custodians.Set.Nodes, node => Assert.Equal(0, node.Script.Count("Deposit")));
        await Device.DoAsync("secret\n", "enroll", "--new-key", Key, "--without-vault");
    }

    [Fact]
    public async Task Enroll_WithANewKeyThatFailsOrCannotBeWritten_LeavesAWayOn()
    {
        ScriptedSet nodes = Device.Custodians.Set;
        nodes.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Deposit");
        Assert.NotEqual(ExitCode.Done, (await Device.ScriptAsync("secret\n", "enroll", "--new-key", Key)).Status);
        Assert.False(File.Exists(Key));

        nodes.Heal();
        nodes[0].Script.After = method => method == "Deposit" ? File.WriteAllTextAsync(Key, "of another program") : Task.CompletedTask;
        AssertSays(ExitCode.Output, "custody recover FILE", await Device.ScriptAsync("secret\n", "enroll", "--new-key", Key));

        Assert.Equal("of another program", await File.ReadAllTextAsync(Key));
        await Device.DoAsync("secret\n", "recover", Device.Folder["back.pem"]);
        Assert.Equal(RootHolder.Custodians, VaultRoots.MadeFor(await File.ReadAllBytesAsync(Device.Folder["back.pem"])));
    }

    [Fact]
    public async Task Enroll_WithoutAFileAtATerminal_OffersANewKey() =>
        AssertSays(ExitCode.Usage, "make a new key, in private.pem", await Device.PersonAsync(["enroll"], ("type yes or no: ", "no")));

    [Fact]
    public async Task Root_ThatIsABarePrivateKey_GetsAWarningWhenItBeginsAVault_AndThenInCheck()
    {
        using var bare = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await File.WriteAllTextAsync(Key, bare.ExportPkcs8PrivateKeyPem());
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        await Device.DoAsync("secret\n", "enroll", Key);
        Assert.DoesNotContain("quantum", (await Device.ScriptAsync("secret\n", "check")).Messages, StringComparison.Ordinal);

        AssertSays(ExitCode.Done, "quantum", await Device.ScriptAsync("", "vault", "put", "--name", "Born", "--text", "1990-04-17"));

        Assert.DoesNotContain("quantum", (await Device.ScriptAsync("", "vault", "list")).Messages, StringComparison.Ordinal);
        AssertSays(ExitCode.Done, "quantum", await Device.ScriptAsync("secret\n", "check"));
    }
}
