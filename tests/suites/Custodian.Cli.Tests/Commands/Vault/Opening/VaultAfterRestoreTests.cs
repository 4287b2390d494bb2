using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

/// <summary>The vault's operator restored a backup, or the vault has less than this device knew for another reason.</summary>
public sealed class VaultAfterRestoreTests : CustodyVaultTests
{
    [Fact]
    public async Task AnyCommand_WithRestored_NamesWhatTheVaultNoLongerHas()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        using CustodyWithVault laptop = new(_vault.OptionsFor("anna"), "anna");
        await laptop.DoAsync("delete", "--yes");

        (int status, _, string messages) = await _anna.SayAsync(["contact", "--restored"]);

        Assert.Equal(0, status);
        Assert.Contains("your vault no longer has Date of birth", messages, StringComparison.Ordinal);
        Assert.Contains("your vault no longer knows your contact bank", messages, StringComparison.Ordinal);
        Assert.Contains("contact add NAME ", messages, StringComparison.Ordinal);
    }

    /// <summary>The command first looks whether another vault is in use. That must not use up what the device knew.</summary>
    [Fact]
    public async Task UndoReset_WithRestored_NamesWhatTheVaultNoLongerHas()
    {
        await PutBirthAsync();
        using CustodyWithVault laptop = new(_vault.OptionsFor("anna"), "anna");
        await laptop.DoAsync("delete", "--yes");
        await laptop.DoAsync("contact");

        (int status, _, string messages) = await _anna.SayAsync(["undo-reset", "--restored"]);

        Assert.Equal(0, status);
        Assert.Contains("your vault no longer has Date of birth", messages, StringComparison.Ordinal);
    }

    /// <summary>Perhaps another device has withdrawn the permission since the backup.</summary>
    [Fact]
    public async Task Change_WhileNobodyCanReadSinceARestore_AsksAPersonAndStopsAScript()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        using (VaultClient app = await VaultClient.OpenAsync(await RootAsync(), _vault.OptionsFor("anna")))
        {
            VaultConsent words = new("to open an account", "Example Bank", "It reads your date of birth.");
            await app.ShareAsync(app.List()[0].Id, app.Contacts[0], words, TimeProvider.System.GetUtcNow().AddDays(30));
        }

        _vault.Script.IsPaused = true;

        (int status, _, string messages) = await _anna.SayAsync(["put", "-", "--name", "Address"], "1 New Road");

        Assert.Equal(8, status);
        Assert.Contains("bank: Date of birth", messages, StringComparison.Ordinal);
        Assert.Equal(8, (await _anna.SayAsync(["contact", "rename", "bank", "My bank", "--restored"])).Status);
        await _anna.DoAsync("put", "--name", "Address", "--text", "1 New Road", "--allow", "vault_restored");

        using PseudoTerminal terminal = new();
        _anna.TerminalPath = terminal.Path;
        Assert.Equal(8, (await _anna.SayAsync(["remove", "Address", "--yes", "--json"])).Status);
        Task<(int Status, string Output, string Messages)> removing = _anna.SayAsync(["remove", "Address", "--yes"]);
        await terminal.SeeAsync("to go on: ");
        terminal.Type("anyway\n");
        Assert.Equal(0, (await removing).Status);

        // Nobody must agree to share what they are withdrawing.
        Assert.Equal(0, (await _anna.SayAsync(["withdraw", "Date of birth", "--json"])).Status);
    }

    private Task<byte[]> RootAsync() => File.ReadAllBytesAsync(_anna.Folder["root.key"]);
}
