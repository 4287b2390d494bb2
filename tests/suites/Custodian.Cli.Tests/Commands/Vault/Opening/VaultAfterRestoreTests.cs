using Custodian.Client.Testing.Vault;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

/// <summary>The vault's operator restored a backup, or the vault has less than this device knew for another reason.</summary>
public sealed class VaultAfterRestoreTests : CustodyVaultTests
{
    private MemoryAccount Account { get; set; } = null!;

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
    public async Task ConfirmShares_AfterARestore_ShowsThemAndNeedsAgreement()
    {
        await ShareAndPauseAsync();
        (int status, _, string messages) = await _anna.SayAsync(["put", "-", "--name", "Address"], "1 New Road");
        Assert.Equal(0, status);
        Assert.Contains("custody vault confirm-shares", messages, StringComparison.Ordinal);
        Assert.Contains("paused: once you confirm it, bank can read it", (await _anna.SayAsync(["list"])).Output, StringComparison.Ordinal);

        (status, _, messages) = await _anna.SayAsync(["confirm-shares"]);
        Assert.Equal(1, status);
        Assert.Contains("bank: Date of birth", messages, StringComparison.Ordinal);
        Assert.Equal(1, (await _anna.SayAsync(["confirm-shares", "--agree", "yes"])).Status);
        Assert.True(Account.IsPaused);

        using PseudoTerminal terminal = new();
        _anna.TerminalPath = terminal.Path;
        Task<(int Status, string Output, string Messages)> confirming = _anna.SayAsync(["confirm-shares"]);
        await terminal.SeeAsync("to agree: ");
        terminal.Type("share\n");
        Assert.Equal(0, (await confirming).Status);
        Assert.False(Account.IsPaused);
    }

    [Fact]
    public async Task Change_AtAVaultThatCannotKeepThePause_IsRefusedUnlessItRevivesNothing()
    {
        await ShareAndPauseAsync();
        _vault.Script.Open = honest =>
            honest.Select(message =>
            {
                message.State?.CanKeepPause = false;
                return message;
            });

        (int status, _, string messages) = await _anna.SayAsync(["contact", "rename", "bank", "My bank"]);

        Assert.Equal(8, status);
        Assert.Contains("too old to keep a pause", messages, StringComparison.Ordinal);
        await _anna.DoAsync("withdraw", "Date of birth");
        await _anna.DoAsync("contact", "rename", "bank", "My bank");
    }

    /// <summary>The backup can have exactly the state that a running app knows.</summary>
    [Fact]
    public async Task Change_OfAnAppThatHasNotSeenThePause_KeepsIt()
    {
        await ShareAndPauseAsync();
        Account.IsPaused = false;
        using VaultClient app = await VaultClient.OpenAsync(await RootAsync(), _vault.OptionsFor("anna"));
        using VaultClient other = await VaultClient.OpenAsync(await RootAsync(), _vault.OptionsFor("anna"));
        Account.IsPaused = true;

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() =>
            other.ShareAsync(other.List()[0].Id, other.Contacts[0], new("a loan", "Example Bank", "It reads it."), other.Now.AddDays(1))
        );
        Assert.Equal(VaultCause.SharingPaused, refused.Cause);
        await app.ConfirmSharesAsync();
        await app.RenameContactAsync(app.Contacts[0], "My bank");

        Assert.True(app.Shares.Single().IsPaused);
    }

    private async Task ShareAndPauseAsync()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        using VaultClient app = await VaultClient.OpenAsync(await RootAsync(), _vault.OptionsFor("anna"));
        VaultConsent words = new("to open an account", "Example Bank", "It reads your date of birth.");
        await app.ShareAsync(app.List()[0].Id, app.Contacts[0], words, TimeProvider.System.GetUtcNow().AddDays(30));
        Account = _vault.Memory.Account(app.Session.Account);
        Account.IsPaused = true;
    }

    private Task<byte[]> RootAsync() => File.ReadAllBytesAsync(_anna.Folder["root.key"]);
}
