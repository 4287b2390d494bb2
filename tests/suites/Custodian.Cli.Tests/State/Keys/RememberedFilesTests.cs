using System.IO.Pipes;

namespace Custodian.Cli.Tests.State.Keys;

/// <summary>Pipes, locked files and damaged notes, where <c>custody</c> expects an ordinary file.</summary>
public sealed class RememberedFilesTests : DeviceWithVaultTests
{
    private string SavedVault => File.ReadAllText(Device.State("vault.json").Single());

    [Fact]
    public async Task Setup_RootFromAPipe_RemembersNoPathAndBeginsAVaultOnlyUnderThatRoot()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));

        var setup = await WithPipeAsync(SampleKey.Of("own"), "vault", "setup", Device.VaultFile, "--own-root", "--root");

        AssertSays(ExitCode.Done, "does not remember it", setup);
        Assert.DoesNotContain("/dev/fd", SavedVault, StringComparison.Ordinal);
        AssertSays(ExitCode.Conflict, "no vault was begun", await Device.ScriptAsync("secret\n", "vault", "contact"));
        Assert.Equal(ExitCode.Done, (await WithPipeAsync(SampleKey.Of("own"), "vault", "contact", "--root")).Status);
    }

    [Fact]
    public async Task ChangeRoot_FromAPipe_RemembersNoPath()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--own-root", "--root", Device.Key("own"));
        await Device.DoAsync("", "vault", "contact");

        Assert.Equal(ExitCode.Done, (await WithPipeAsync(SampleKey.Of("new"), "vault", "change-root")).Status);
        Assert.DoesNotContain("/dev/fd", SavedVault, StringComparison.Ordinal);
        AssertSays(
            ExitCode.Done,
            "does not remember it",
            await WithPipeAsync(SampleKey.Of("new"), "vault", "change-root", "--finish", "--own-root")
        );

        Assert.DoesNotContain("/dev/fd", SavedVault, StringComparison.Ordinal);
        await Device.DoAsync("", "vault", "list", "--root", Device.Key("new"));
    }

    [Fact]
    public async Task Contact_RootsFileWasReplacedSinceTheSetup_BeginsNoVault()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--own-root", "--root", Device.Key("own"));
        File.Move(Device.Key("other"), Device.Folder["own.pem"], overwrite: true);

        AssertSays(ExitCode.Conflict, "no vault was begun", await Device.ScriptAsync("", "vault", "contact"));

        _ = Device.Key("own");
        await Device.DoAsync("", "vault", "contact");
    }

    /// <summary>The saved vault has such a path, or sudo has closed the pipe.</summary>
    [Fact]
    public async Task Contact_RootIsADescriptorOfTheProgramItself_BeginsNoVault()
    {
        using var library = File.OpenHandle(Device.Key("library"));
        string path = $"/dev/fd/{library.DangerousGetHandle()}";

        AssertSays(
            ExitCode.Usage,
            "does not exist",
            await Device.ScriptAsync("", "vault", "contact", "--vault", Device.VaultFile, "--root", path)
        );
    }

    [Fact]
    public async Task Put_FileAndRootThatAnotherProgramHasLocked_StoresTheFile()
    {
        (string root, string file) = (Device.Key("own"), Device.Folder.Write("ledger.txt", "three apples"));
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--own-root", "--root", root);
        using var fileLock = File.OpenHandle(file, share: FileShare.None);
        using var rootLock = File.OpenHandle(root, share: FileShare.None);

        await Device.DoAsync("", "vault", "put", file);

        AssertSays(ExitCode.Done, "ledger.txt", await Device.ScriptAsync("", "vault", "list"));
    }

    [Fact]
    public async Task List_AFileOfTheStateIsCutShort_NamesItToAScriptAndRecoverMendsIt()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        foreach (string pattern in (string[])["key-file.txt", "vault-roots.json", "*.key-mark", "*.owner-key"])
        {
            string file = Device.State(pattern).Single();
            await File.WriteAllBytesAsync(file, (await File.ReadAllBytesAsync(file))[..12]);

            AssertSays(ExitCode.Usage, $"{file} cannot be used", await Device.ScriptAsync("", "vault", "list"));

            await Device.DoAsync("secret\n", "recover", Device.Folder["back.pem"], "--force");
            await Device.DoAsync("", "vault", "contact");
        }
    }

    /// <summary>Adds the path that a shell gives for <c>&lt;(command)</c>.</summary>
    private async Task<(int Status, string Output, string Messages)> WithPipeAsync(string content, params string[] arguments)
    {
        await using AnonymousPipeServerStream writer = new(PipeDirection.Out);
        using var reader = writer.ClientSafePipeHandle;
        await writer.WriteAsync(Encoding.UTF8.GetBytes(content));
        writer.SafePipeHandle.Dispose();
        return await Device.ScriptAsync("", [.. arguments, $"/dev/fd/{reader.DangerousGetHandle()}"]);
    }
}
