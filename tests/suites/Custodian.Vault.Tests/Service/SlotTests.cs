using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Rules;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>The vault's rules for the slots of passkeys.</summary>
[Trait("Database", "Both")]
public sealed class SlotTests : ServedVaultTests
{
    [Fact]
    public async Task GetSlots_WithTheLoginAlone_GivesTheOwnSlotsOldestFirst()
    {
        string[] slots = [await _anna.AddSlotAsync(), await _anna.AddSlotAsync(), await _anna.AddSlotAsync()];
        await _anna.RemoveSlotAsync(slots[1]);
        await _anna.ApplyAsync(_anna.Next());

        // The answer to the first call may have been lost.
        await _anna.PutSlotAsync(slots[0]);
        await _anna.PutSlotAsync(Passkeys.Flip(slots[0]));

        Assert.Equal([slots[0], slots[2]], (await WithOtherKeys().GetSlotsAsync()).Slots);
        var nobody = new Device(_vault.ClientFor("ben"), new Person("ben"));
        Assert.Equal(new GetSlotsResponse(), await nobody.GetSlotsAsync());
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => nobody.PutSlotAsync(slots[0])));
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => nobody.RemoveSlotAsync(slots[0])));
        var stranger = new Device(_vault.ClientWith("no token"), _anna.Person);
        Assert.Equal("TOKEN_REJECTED", await Device.RefusalOf(stranger.GetSlotsAsync));
    }

    [Fact]
    public async Task Slots_WithTheLoginButAnotherKey_AreNeitherAddedNorRemoved()
    {
        string slot = await _anna.AddSlotAsync();

        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(WithOtherKeys().AddSlotAsync));
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => WithOtherKeys().RemoveSlotAsync(slot)));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.SendRemovalAsync(slot)));
        Assert.Equal([slot], (await _anna.GetSlotsAsync()).Slots);
    }

    [Fact]
    public async Task PutSlot_ThatNamesAnotherThanTheLastChange_IsRefused()
    {
        string late = _anna.Person.SignSlot(_anna.Last);
        await _anna.ApplyAsync(_anna.Next());

        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutSlotAsync(late)));
        Assert.Empty((await _anna.GetSlotsAsync()).Slots);
    }

    [Fact]
    public async Task PutSlot_ThatWasRemoved_IsRefusedAlsoWithAFlippedSignature()
    {
        string removed = await _anna.AddSlotAsync();
        string overtaken = _anna.Person.SignSlot(_anna.Last);
        await _anna.RemoveSlotAsync(removed);
        await _anna.RemoveSlotAsync(overtaken);
        await RequireRefusedAsync();

        // After a Change, the vault forgets the removals.
        await _anna.ApplyAsync(_anna.Next());
        string other = await _anna.AddSlotAsync();
        Assert.Equal(1, CountRows());
        await RequireRefusedAsync();
        Assert.Equal([other], (await _anna.GetSlotsAsync()).Slots);

        async Task RequireRefusedAsync()
        {
            foreach (string slot in (string[])[removed, Passkeys.Flip(removed), overtaken])
            {
                Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutSlotAsync(slot)));
            }
        }
    }

    [Fact]
    public async Task PutSlot_TheSeventeenth_IsRefusedUntilOneIsRemoved()
    {
        string[] slots = await Task.WhenAll(Enumerable.Range(0, 16).Select(_ => _anna.AddSlotAsync()));

        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(_anna.AddSlotAsync));
        await _anna.PutSlotAsync(slots[0]);
        await _anna.RemoveSlotAsync(slots[0]);
        await _anna.AddSlotAsync();
        Assert.Equal(16, (await _anna.GetSlotsAsync()).Slots.Count);
    }

    [Fact]
    public async Task Removals_BetweenTwoChanges_AreBoundedAndAlwaysSucceed()
    {
        string kept = await _anna.AddSlotAsync();
        string[] others = [.. Enumerable.Range(0, SlotRule.MostOfChange + 1).Select(_ => _anna.Person.SignSlot(_anna.Last))];
        foreach (string[] some in others.Chunk(8))
        {
            await Task.WhenAll(some.Select(_anna.RemoveSlotAsync));
        }

        await _anna.RemoveSlotAsync(kept);

        Assert.Equal(SlotRule.MostOfChange, CountRows());
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _anna.PutSlotAsync(others[^1])));
        await _anna.ApplyAsync(_anna.Next());
        string next = await _anna.AddSlotAsync();
        Assert.Equal([next], (await _anna.GetSlotsAsync()).Slots);
        Assert.Equal(1, CountRows());
    }

    [Fact]
    public async Task History_OfASlotAndItsRemoval_HasEventSevenOnceForEach()
    {
        string slot = await _anna.AddSlotAsync();
        await _anna.PutSlotAsync(Passkeys.Flip(slot));
        string removal = _anna.Person.SignRemoval(slot);
        await _anna.SendRemovalAsync(removal);
        await _anna.SendRemovalAsync(removal);
        await _anna.RemoveSlotAsync(_anna.Person.SignSlot(_anna.Last));
        await _vault.WaitForCheckpointAsync();

        HistoryResponse history = await _anna.Client.HistoryAsync(new HistoryRequest { VaultId = Person.Vault.Value });

        VaultLogEntry[] entries =
        [
            .. history.Entries.Select(each => VaultLogEntry.TryParse(each.Entry.Memory, out var read) ? read : null!),
        ];
        Assert.Equal([7, 7, 6], entries.Select(entry => (int)entry.Event));
        Assert.Equal(
            [ObjectHash.Of(removal).ToArray(), ObjectHash.Of(slot).ToArray()],
            entries[..2].Select(entry => entry.Signed.ToArray())
        );
        Assert.All(entries, entry => Assert.Equal(32, entry.Login.Length));
    }

    [Fact]
    public async Task Change_ThatForgetsKeyrings_DeletesTheSlotsForGood()
    {
        Device ben = await BeginAsync("ben");
        (string thiefs, string bens) = (await _anna.AddSlotAsync(), await ben.AddSlotAsync());

        await _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true });

        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutSlotAsync(thiefs)));
        Assert.Empty((await _anna.GetSlotsAsync()).Slots);
        Assert.Equal([bens], (await ben.GetSlotsAsync()).Slots);
        Assert.Equal(1, CountRows());
    }

    [Fact]
    public async Task Change_WithNewKeys_DeletesTheSlotsOnlyIfTheSigningKeyIsNew()
    {
        string slot = await _anna.AddSlotAsync();
        var other = new Person("anna");

        await BringAsync((_anna.Person.Keys with { Counter = 2, Reading = [other.Reading.Public] }).Sign(_anna.Person.Signing));
        Assert.Equal([slot], (await _anna.GetSlotsAsync()).Slots);

        await BringAsync((other.Keys with { Counter = 3 }).Sign(other.Signing));
        Assert.Equal(0, CountRows());
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(_anna.AddSlotAsync));

        Task BringAsync(string keys) => _anna.ApplyAsync(_anna.Next() with { Keys = ObjectHash.Of(keys) }, keys);
    }

    [Fact]
    public async Task Change_ThatDeletesTheAccount_LeavesNoSlotForTheNextOne()
    {
        string slot = await _anna.AddSlotAsync();

        await _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true });

        Assert.Equal(0, CountRows());
        await _anna.BeginAsync();
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutSlotAsync(slot)));
        Assert.Equal(new GetSlotsResponse(), await _anna.GetSlotsAsync());
    }

    [Fact]
    public async Task Reset_SetsTheSlotsAsideWithTheirAccount_AndTheyComeBackWithIt()
    {
        string old = await _anna.AddSlotAsync();
        await SetAsideAsync();
        Assert.Equal(new GetSlotsResponse { Slots = { old } }, await _anna.GetSlotsAsync());

        Device successor = await WithOtherKeys().BeginAsync();
        string newer = await successor.AddSlotAsync();
        await successor.RemoveSlotAsync(old);
        await successor.ApplyAsync(successor.Next() with { ForgetKeyrings = true });
        Assert.Equal("CHANGED", await Device.RefusalOf(() => successor.PutSlotAsync(newer)));
        newer = await successor.AddSlotAsync();
        Assert.Equal(new GetSlotsResponse { Slots = { newer }, Older = { old } }, await successor.GetSlotsAsync());

        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(new GetSlotsResponse { Slots = { old } }, await _anna.GetSlotsAsync());
    }

    [Fact]
    public async Task Reset_AfterAYear_DeletesTheSlots()
    {
        await _anna.AddSlotAsync();
        await SetAsideAsync();
        _clock.Advance(AccountHead.AsideTime);

        await _vault.Services.GetRequiredService<Housekeeping>().TidyAsync();

        Assert.Equal(0, CountRows());
    }

    [Fact]
    public async Task OwnerSlot_BesideSixteenPasskeys_TakesNoPlace_AndIsNeverInTheLog()
    {
        await _anna.AddOwnerSlotAsync();
        await Task.WhenAll(Enumerable.Range(0, SlotRule.MostSlots).Select(_ => _anna.AddSlotAsync()));
        long entries = CountEntries();

        await _anna.RemoveSlotAsync(await _anna.AddOwnerSlotAsync());

        GetSlotsResponse left = await _anna.GetSlotsAsync();
        Assert.Equal((SlotRule.MostSlots, "", entries), (left.Slots.Count, left.OwnerKey, CountEntries()));

        long CountEntries() => _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM log"));
    }

    [Fact]
    public async Task OwnerSlot_OfAReplacedAccount_IsNotSent_AndComesBackWithIt()
    {
        string slot = await _anna.AddOwnerSlotAsync();
        await SetAsideAsync();

        Device successor = await WithOtherKeys().BeginAsync();

        Assert.Equal(new GetSlotsResponse(), await successor.GetSlotsAsync());
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(new GetSlotsResponse { OwnerKey = slot }, await _anna.GetSlotsAsync());
    }

    private async Task SetAsideAsync()
    {
        await _anna.Client.ResetAsync(new ResetRequest { VaultId = Person.Vault.Value });
        _clock.Advance(AccountHead.ResetTime + TimeSpan.FromDays(1));
    }

    private long CountRows() => _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM slots"));
}
