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
    public async Task Setup_NotExactlyTheCustodiansKey_StopsAPersonAndAScript(string key, string lineEnd)
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        string root = Device.Folder.Write("root", SampleKey.Of(key).ReplaceLineEndings(lineEnd));
        string[] setup = ["vault", "setup", Device.VaultFile, "--root", root];
        string[] begin = ["vault", "contact"];

        AssertSays(ExitCode.Conflict, "--own-root", await Device.PersonAsync(setup));
        AssertSays(ExitCode.Conflict, "is not the key that your custodians keep", await Device.ScriptAsync("", setup));
        await Device.DoAsync("", [.. setup, "--allow", "root_not_kept"]);
        AssertSays(ExitCode.Conflict, "--own-root", await Device.PersonAsync(begin));
        Assert.Equal(ExitCode.Done, (await Device.PersonAsync([.. setup, "--own-root"])).Status);
        Assert.Equal(ExitCode.Done, (await Device.PersonAsync(begin)).Status);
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
            AssertSays(ExitCode.Usage, "could read", await Device.ScriptAsync("", ["vault", "contact", .. vault, file]));
        }

        // None of them has begun a vault.
        await Device.DoAsync("", ["vault", "contact", .. vault, Device.Key("private")]);
        AssertSays(
            ExitCode.Usage,
            "could read",
            await Device.ScriptAsync("", ["vault", "change-root", jwk, .. vault, Device.Key("private")])
        );
    }

    [Fact]
    public async Task NewVault_UnderWords_StopsAPersonAndAScriptAndThenOpensForBoth()
    {
        string root = Device.Folder.Write("root.txt", Sentence);
        string[] begin = ["vault", "contact", "--vault", Device.VaultFile, "--root", root];

        AssertSays(ExitCode.Usage, "holds words", await Device.PersonAsync(["vault", "setup", Device.VaultFile, "--root", root]));
        AssertSays(ExitCode.Usage, "holds words", await Device.PersonAsync(begin));
        AssertSays(ExitCode.Usage, "holds words", await Device.ScriptAsync("", begin));
        await Device.DoAsync("", [.. begin, "--allow", "unfit_root"]);
        Assert.Equal(ExitCode.Done, (await Device.PersonAsync(begin)).Status);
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
