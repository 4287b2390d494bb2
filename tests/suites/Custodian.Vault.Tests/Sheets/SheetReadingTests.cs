using Custodian.Client;
using Custodian.Vault.Sheets;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>What the holder of a sheet can do with the owner's vault, and what the owner sees of it.</summary>
public sealed class SheetReadingTests : SheetOwnerTests
{
    [Fact]
    public async Task Holder_WithoutALogin_ExportsFromARealVault_AndTheOwnersHistoryNamesTheSheet()
    {
        using VaultFolder folder = new();
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        using VaultClient anna = await VaultClient.OpenAsync(BytesOf(_root), vault.OptionsFor("anna"));
        VaultItem passport = await People.PutAsync(anna, "Passport", "P123");
        await using CustodianClient custodians = new(_nodes.Set, OptionsOf(folder.Issuer.Name, TimeProvider.System));
        UserServers servers = new() { Custodians = custodians, Vault = vault.OptionsFor("anna") };
        await MakeAsync(servers: servers);
        (SheetSummary sheet, string code) = await MakeAsync(servers: servers);

        OpenedSheet opened = await OpenAsync(code);
        using VaultClient brother = await VaultClient.OpenWithSheetAsync(opened, vault.OptionsFor("nobody"));
        opened.Dispose();
        await brother.ExportAsync(folder.At("export"));

        Assert.Equal("P123", await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(folder.At("export/attributes")))));
        Assert.Equal([(passport.Id, true, 2), ((AttributeId?)null, true, (int?)2)], await ReadingsAsync());
        Assert.True((await servers.StopSheetAsync(sheet, _root)).IsComplete);
        Assert.Equal(VaultCause.PassRejected, (await Assert.ThrowsAsync<VaultException>(() => brother.RefreshAsync())).Cause);
        Assert.Equal([(passport.Id, true, null), ((AttributeId?)null, true, (int?)null)], await ReadingsAsync());

        async Task<IEnumerable<(AttributeId?, bool, int?)>> ReadingsAsync()
        {
            await vault.WaitForCheckpointAsync();
            return (await anna.HistoryAsync())
                .Events.Where(entry => entry.Event == VaultEvent.Read)
                .Select(entry => (entry.Attribute, entry.IsBySheet, entry.SheetNumber));
        }
    }

    [Theory]
    [InlineData(5)]
    [InlineData(-5)]
    public async Task Holder_ClockIsFiveMinutesOff_ReadsARealVault_AndBeyondThatIsToldByHowMuch(int minutes)
    {
        using VaultFolder folder = new();
        TestClock clock = new();
        await using ServedVault vault = await ServedVault.StartAsync(folder, clock);
        using VaultClient anna = await VaultClient.OpenAsync(BytesOf(_root), vault.OptionsFor("anna"));
        await using CustodianClient custodians = new(_nodes.Set, OptionsOf(folder.Issuer.Name, TimeProvider.System));
        using OpenedSheet opened = await OpenAsync(
            (await MakeAsync(servers: new() { Custodians = custodians, Vault = vault.OptionsFor("anna") })).Code
        );
        TestClock device = new(clock.GetUtcNow()) { DateAhead = TimeSpan.FromMinutes(minutes) };

        using VaultClient brother = await VaultClient.OpenWithSheetAsync(opened, vault.OptionsFor("nobody", device));

        // A token that the client had kept would still be valid.
        device.DateAhead *= 4;
        var refused = await Assert.ThrowsAsync<VaultException>(() => brother.RefreshAsync());
        Assert.Contains(
            $"this device's clock is 20 minutes {(minutes > 0 ? "ahead" : "behind")}",
            refused.Message,
            StringComparison.Ordinal
        );
        Assert.Equal((VaultCause.TokenRejected, 4 * minutes), (refused.Cause, Math.Round(refused.ClockAhead!.Value.TotalMinutes)));
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Client_OpenedWithASheet_RefusesAllButReading_AndItsReadingIsNoContacts()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        (VaultContact asOwner, VaultContact asReader) = await People.IntroduceAsync(_anna, bank);
        VaultShare share = await _anna.ShareAsync(_passport.Id, asReader, People.Words, People.Tomorrow);
        await bank.RefreshAsync();
        await bank.GetSharedAsync((await bank.SharedWithMeAsync())[0], Stream.Null);
        await bank.AskAsync(asOwner, "address", People.Words);
        using OpenedSheet opened = await OpenAsync((await MakeAsync()).Code);
        using VaultClient holder = await ReadWithAsync(opened);
        int changes = Vault.Script.AppliedChanges;
        Func<Task>[] operations =
        [
            () => People.PutAsync(holder, "Will", "all to me"),
            () => holder.RemoveAsync(_passport.Id),
            () => holder.ShareAsync(_passport.Id, asReader, People.Words, People.Tomorrow),
            () => holder.WithdrawAsync(share.Id),
            () => holder.GetReceiptAsync(share.Id),
            () => holder.SharedWithMeAsync(),
            () => holder.AsksAsync(),
            () => holder.OpenRequestAsync("a link"),
            () => holder.HistoryAsync(),
            () => holder.ChangeRootAsync(People.RootOf("holder")),
            () => holder.ReplaceKeysAsync(),
            () => holder.DeleteAccountAsync(),
        ];

        foreach (Func<Task> operation in operations)
        {
            Assert.Equal(VaultCause.OpenedWithSheet, (await Assert.ThrowsAsync<VaultException>(operation)).Cause);
        }

        Assert.Equal((true, false, changes), (holder.IsOpenedWithSheet, _anna.IsOpenedWithSheet, Vault.Script.AppliedChanges));
        Assert.Equal("P123", await People.ReadAsync(holder, Assert.Single(holder.List())));
        Assert.Equal(
            [(1, null), (1, null), ((int?)null, "The bank")],
            (await _anna.HistoryAsync()).Events.Where(entry => entry.Event == VaultEvent.Read).Select(e => (e.SheetNumber, e.Other?.Name))
        );
    }

    [Fact]
    public async Task MayBecomeRoot_OnlyForThisLoginsSheetWhoseKeyOpensItsVault()
    {
        using SecretBytes thiefs = VaultRoots.Make(RootHolder.Custodians);
        string own = (await MakeAsync()).Code;
        using OpenedSheet withLogin = await OpenAsync(own, "anna");
        using OpenedSheet forged = await OpenAsync((await MakeAtNodesAsync(thiefs)).Code, "anna");
        using OpenedSheet asBen = await OpenAsync(own, "ben");
        UserServers ben = new() { Vault = Vault.OptionsFor("ben") };

        Assert.True(await _servers.MayBecomeRootAsync(withLogin));
        Assert.False(await _servers.MayBecomeRootAsync(forged));
        Assert.False(await _servers.MayBecomeRootAsync(asBen));

        // Not even if Ben's vault has the same root.
        await _people.DeviceOf("ben", root: BytesOf(_root));
        Assert.False(await ben.MayBecomeRootAsync(asBen));
        Assert.False(await ben.MayBecomeRootAsync(withLogin));
    }

    /// <summary>The thief of the former key has made the vault, and has copied the sheet's pass into it.</summary>
    [Fact]
    public async Task Holder_VaultIsUnderAKeyThatTheSheetsKeyCarries_IsRefused()
    {
        using var none = CarriedKeys.Of([]);
        using SecretBytes plain = VaultRoots.Make(RootHolder.Custodians);
        using SecretBytes newer = new(none.PassOn(BytesOf(plain), Keyring.DeriveKey(BytesOf(_root), Vault.Memory.Id), null));
        (SheetSummary sheet, string code) = await MakeAtNodesAsync(newer);
        await new PassFlow(_servers.Vault, _root).AddAsync(sheet, default);
        using OpenedSheet opened = await OpenAsync(code);

        Assert.Equal(VaultFailure.WrongRoot, (await Assert.ThrowsAsync<VaultException>(() => ReadWithAsync(opened))).Failure);
    }
}
