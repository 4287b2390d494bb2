using System.Text.Json;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary><c>custody vault reset</c> and <c>custody vault undo-reset</c> with the real service.</summary>
public sealed class ResetCommandTests : IAsyncLifetime
{
    private readonly VaultFolder _folder = new();
    private readonly ShiftedClock _clock = new();
    private ServedVault _vault = null!;
    private CustodyWithVault _anna = null!;

    public async ValueTask InitializeAsync()
    {
        _vault = await ServedVault.StartAsync(_folder, _clock);
        _anna = new CustodyWithVault(_vault.OptionsFor("anna", _clock), "anna");
        Assert.Equal(0, (await _anna.SayAsync(["put", "-", "--name", "Passport"], "P123")).Status);
    }

    public async ValueTask DisposeAsync()
    {
        _anna.Dispose();
        await _vault.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Reset_IsAnnouncedInEachCommand_AndUndone()
    {
        // Without a terminal, the command cannot ask for a confirmation.
        Assert.Equal(2, (await _anna.SayAsync(["reset"])).Status);
        Assert.DoesNotContain("undo-reset", (await _anna.SayAsync(["list"])).Messages, StringComparison.Ordinal);
        DateTimeOffset before = _clock.GetUtcNow().AddSeconds(-1);
        DateTimeOffset time = (await _anna.DoAsync("reset", "--yes")).GetProperty("reset").GetDateTimeOffset();
        Assert.InRange(time.AddDays(-30), before, _clock.GetUtcNow());
        Assert.Contains("undo-reset", (await _anna.SayAsync(["list"])).Messages, StringComparison.Ordinal);

        Assert.Equal(1, (await _anna.DoAsync("undo-reset")).GetProperty("items").GetInt32());
        Assert.DoesNotContain("undo-reset", (await _anna.SayAsync(["list"])).Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task UndoReset_AfterAThiefTookThePlace_BringsTheVaultBack()
    {
        using var thief = new CustodyWithVault(_vault.OptionsFor("anna", _clock), "thief");
        await thief.DoAsync("reset", "--yes");
        Assert.Equal(2, (await thief.SayAsync(["list"])).Status);
        _clock.Advance(TimeSpan.FromDays(31));
        Assert.Equal(0, (await thief.SayAsync(["put", "-", "--name", "Rubbish"], "rubbish")).Status);

        (int status, string output, _) = await _anna.SayAsync(["list", "--json"]);
        JsonElement failure = JsonElement.Parse(output);
        Assert.Equal((8, "vault_replaced"), (status, failure.GetProperty("error").GetString()));
        Assert.Contains("undo-reset", failure.GetProperty("hint").GetString(), StringComparison.Ordinal);

        // A script cannot be asked whether the other vault may be set aside, so it must confirm that.
        Assert.Equal(2, (await _anna.SayAsync(["undo-reset"])).Status);
        await _anna.DoAsync("undo-reset", "--yes");
        Assert.Equal("P123\n", (await _anna.SayAsync(["get", "Passport"])).Output);
        Assert.NotEqual(0, (await thief.SayAsync(["list"])).Status);
    }

    /// <summary>Once the vault is set aside, any unknown root begins a new one.</summary>
    [Fact]
    public async Task Get_SetAsideAndAnEditorAddedALineEndToTheRoot_BeginsNoOtherVault()
    {
        await _anna.DoAsync("reset", "--yes");
        _clock.Advance(TimeSpan.FromDays(31));
        await File.AppendAllTextAsync(_anna.Folder["root.key"], "\r\n");

        Assert.Equal("P123\n", (await _anna.SayAsync(["get", "Passport"])).Output);
        Assert.Equal(1, (await _anna.DoAsync("undo-reset")).GetProperty("items").GetInt32());
    }

    /// <summary>
    /// The thief had Ben's login before he used the vault, and gets it again later. The vault takes the vault that was there first for the
    /// owner's. Once Ben has changed his password, the thief cannot cancel another reset.
    /// </summary>
    [Fact]
    public async Task UndoReset_AfterAThiefsVaultThatWasThereFirstCameBack_BringsTheOwnersBackAfterAnotherReset()
    {
        using var thief = new CustodyWithVault(_vault.OptionsFor("ben", _clock), "thief");
        using var ben = new CustodyWithVault(_vault.OptionsFor("ben", _clock), "ben");
        Assert.Equal(0, (await thief.SayAsync(["put", "-", "--name", "Rubbish"], "rubbish")).Status);
        Assert.Contains("custody vault reset", (await ben.SayAsync(["list"])).Messages, StringComparison.Ordinal);
        await ben.DoAsync("reset", "--yes");
        _clock.Advance(TimeSpan.FromDays(31));
        Assert.Equal(0, (await ben.SayAsync(["put", "-", "--name", "Passport"], "P456")).Status);

        await thief.DoAsync("undo-reset", "--yes");
        Assert.Contains("custody vault reset", (await ben.SayAsync(["list"])).Messages, StringComparison.Ordinal);
        await ben.DoAsync("reset", "--yes");
        _clock.Advance(TimeSpan.FromDays(31));
        await ben.DoAsync("undo-reset", "--yes");

        Assert.Equal("P456\n", (await ben.SayAsync(["get", "Passport"])).Output);
    }

    /// <summary>
    /// The backup was made while the thief's account was in the place of Anna's. Anna's device knows that hers has come back since.
    /// </summary>
    [Fact]
    public async Task UndoReset_AfterARestoreToTheThiefsTime_WorksWithRestored()
    {
        using var thief = new CustodyWithVault(_vault.OptionsFor("anna", _clock), "thief");
        await thief.DoAsync("reset", "--yes");
        _clock.Advance(TimeSpan.FromDays(31));
        Assert.Equal(0, (await thief.SayAsync(["put", "-", "--name", "Rubbish"], "rubbish")).Status);
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        await _anna.DoAsync("undo-reset", "--yes");
        await _vault.DisposeAsync();
        await _folder.RestoreAsync(_folder.At("backup"));
        _vault = await ServedVault.StartAsync(_folder, _clock);
        _anna.Locate(_vault.Address);
        Assert.Contains("do not trust", (await _anna.SayAsync(["undo-reset", "--yes"])).Messages, StringComparison.Ordinal);

        await _anna.DoAsync("undo-reset", "--restored", "--yes");

        Assert.Equal("P123\n", (await _anna.SayAsync(["get", "Passport"])).Output);
    }
}
