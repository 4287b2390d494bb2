using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

/// <summary>Files that people name as the root of a vault.</summary>
public sealed class NewRootTests : DeviceWithVaultTests
{
    private const string Sentence = "my dog is called rex and is seven\n";

    [Theory]
    [Trait("Stage", "client")]
    [InlineData("other", "\n")]
    [InlineData("private", "\r\n")]
    public async Task Setup_NotExactlyTheCustodiansKey_StopsAPersonAndWarnsAScript(string key, string lineEnd)
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        string root = Device.Folder.Write("root", SampleKey.Of(key).ReplaceLineEndings(lineEnd));
        string[] setup = ["vault", "setup", Device.VaultFile, "--root", root];
        string[] list = ["vault", "list"];

        AssertSays(ExitCode.Conflict, "--own-root", await Device.PersonAsync(setup));
        AssertSays(ExitCode.Done, "is not the key that your custodians keep", await Device.ScriptAsync("", setup));
        AssertSays(ExitCode.Conflict, "--own-root", await Device.PersonAsync(list));
        Assert.Equal(ExitCode.Done, (await Device.PersonAsync([.. setup, "--own-root"])).Status);
        Assert.Equal(ExitCode.Done, (await Device.PersonAsync(list)).Status);
    }

    [Fact]
    public async Task NewVault_UnderAPublicFile_IsRefusedInScriptsToo()
    {
        string jwk = Device.Folder.Write(
            "jwk",
            """{ "kty": "OKP", "crv": "Ed25519", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo" }"""
        );
        string[] vault = ["--vault", Device.VaultFile, "--root"];
        foreach (string file in (string[])[jwk, Device.VaultFile, Device.Custodians.Folder["set.json"]])
        {
            AssertSays(ExitCode.Usage, "could read", await Device.ScriptAsync("", "vault", "setup", Device.VaultFile, "--root", file));
            AssertSays(ExitCode.Usage, "could read", await Device.ScriptAsync("", ["vault", "list", .. vault, file]));
        }

        // None of them has begun a vault.
        await Device.DoAsync("", ["vault", "list", .. vault, Device.Key("private")]);
        AssertSays(
            ExitCode.Usage,
            "could read",
            await Device.ScriptAsync("", ["vault", "change-root", jwk, .. vault, Device.Key("private")])
        );
    }

    [Fact]
    public async Task NewVault_UnderWords_StopsAPersonAndWarnsAScriptAndThenOpensForBoth()
    {
        string root = Device.Folder.Write("root.txt", Sentence);
        string[] list = ["vault", "list", "--vault", Device.VaultFile, "--root", root];

        AssertSays(ExitCode.Usage, "holds words", await Device.PersonAsync(["vault", "setup", Device.VaultFile, "--root", root]));
        AssertSays(ExitCode.Usage, "holds words", await Device.PersonAsync(list));
        AssertSays(ExitCode.Done, "holds words", await Device.ScriptAsync("", list));
        Assert.Equal(ExitCode.Done, (await Device.PersonAsync(list)).Status);
    }

    /// <summary>An earlier version took the file, and the person must get out of that.</summary>
    [Fact]
    public async Task Open_VaultIsUnderAPublicFileAlready_WarnsAndLetsTheRootBeChanged()
    {
        (await VaultClient.OpenAsync(await File.ReadAllBytesAsync(Device.VaultFile), Device.Vault.OptionsFor("anna"))).Dispose();

        var changed = await Device.ScriptAsync(
            "",
            "vault",
            "change-root",
            Device.Key("new"),
            "--vault",
            Device.VaultFile,
            "--root",
            Device.VaultFile
        );

        AssertSays(ExitCode.Done, "can read the vault", changed);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Open_RootWasChangedByAnEditor_OpensTheSameVault()
    {
        string key = await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "put", Device.VaultFile, "--name", "A document");
        await using DeviceWithVault tablet = await Device.AnotherAsync();
        string text = await File.ReadAllTextAsync(key);
        foreach (string changed in (string[])[text.ReplaceLineEndings("\r\n"), text.TrimEnd(), $"\uFEFF\n{text}\n"])
        {
            var listed = await tablet.ScriptAsync(
                "",
                "vault",
                "list",
                "--vault",
                tablet.VaultFile,
                "--root",
                tablet.Folder.Write("root", changed)
            );

            AssertSays(ExitCode.Done, "A document", listed);
            AssertSays(ExitCode.Done, "other line ends", listed);
        }
    }
}
