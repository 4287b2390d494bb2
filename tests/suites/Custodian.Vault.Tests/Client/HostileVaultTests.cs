using Custodian.Client.Testing.Vault;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Client;

/// <summary>A vault that lies. The client must notice before it uses anything.</summary>
public sealed class HostileVaultTests : VaultUserTests
{
    [Fact]
    public async Task Get_OfAnotherItemsKeyAndManifest_IsNoticed()
    {
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        await People.PutAsync(_anna, "Diary", "secret");
        ReadStart diary = StartOf("Diary");

        _people.Vault.Script.Read = (start, content) =>
        {
            start.Key = diary.Key;
            return content;
        };
        await AssertUntrustworthy(() => People.ReadAsync(_anna, passport));
        _people.Vault.Script.Read = (start, content) =>
        {
            (start.Manifest, start.Card, start.Key) = (diary.Manifest, diary.Card, diary.Key);
            return content;
        };
        await AssertUntrustworthy(() => People.ReadAsync(_anna, passport));
    }

    /// <summary>
    /// Sharing wraps the item's key again for the reader. With a wrong key, the reader could open another item.
    /// </summary>
    [Fact]
    public async Task Share_WithAnotherItemsKeyFromTheVault_IsNoticed()
    {
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, await _people.DeviceOf("bank"));
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        await People.PutAsync(_anna, "Diary", "secret");
        ByteString key = StartOf("Diary").Key;
        _people.Vault.Script.Read = (start, content) =>
        {
            start.Key = key;
            return content;
        };
        await AssertUntrustworthy(() => _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow));
        Assert.Empty(_anna.Shares);
    }

    [Fact]
    public async Task Get_OfAnOlderVersion_IsNoticed()
    {
        VaultItem address = await People.PutAsync(_anna, "Address", "1 Old Road");
        (ReadStart Start, byte[] Content) older = ReadOf("Address");
        await _anna.PutVersionAsync(address.Id, new MemoryStream([1, 2, 3]), address.Card);
        _people.Vault.Script.Read = (start, _) =>
        {
            start.MergeFrom(older.Start);
            return older.Content;
        };
        await AssertUntrustworthy(() => People.ReadAsync(_anna, address));
    }

    [Fact]
    public async Task Get_OfAChangedContent_IsNoticedBeforeAnythingIsWritten()
    {
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        _people.Vault.Script.Read = (_, content) => [.. content[..^1], (byte)(content[^1] ^ 1)];
        using var data = new MemoryStream();
        await AssertUntrustworthy(() => _anna.GetAsync(passport.Id, data));
        Assert.Equal(0, data.Length);
    }

    [Fact]
    public async Task Refresh_OfAnOlderAccount_IsNoticed()
    {
        await People.PutAsync(_anna, "Passport", "P123");
        OpenResponse[] older = [.. _people.Vault.Memory.Open(AccountOf("anna"), since: 0)];
        await People.PutAsync(_anna, "Diary", "secret");
        _people.Vault.Script.Open = _ => older[..1];
        await AssertUntrustworthy(() => _anna.RefreshAsync());
        _people.Vault.Script.Open = _ => older;
        await AssertUntrustworthy(() => _anna.RefreshAsync());
        Assert.Equal(2, _anna.List().Count);
    }

    /// <summary>Without this check, the device would sign a Change that brings back an older state of the account.</summary>
    [Fact]
    public async Task UndoReset_OfAnOlderAccountThanThisDeviceSaw_IsRefused()
    {
        var store = new MemoryVaultStore();
        VaultClient device = await _people.DeviceOf("anna", store);
        MemoryAccount account = _people.Vault.Memory.Account(AccountOf("anna"));
        Protocol.Wire.AccountState before = account.Describe();
        ObjectHash.TryRead(before.Keyrings[0].Span, out ObjectHash keyring);
        string last = account.Changes[^1];
        await People.PutAsync(device, "Passport", "P123");

        var older = new OlderAccount
        {
            Counter = before.Counter,
            Change = last,
            Keyrings = { ByteString.CopyFromUtf8(account.FindObject(keyring)!) },
        };
        _people.Vault.Script.Open = _ => [new OpenResponse { State = new() { Counter = 9 } }, new OpenResponse { Older = older }];
        VaultOptions options = _people.Vault.OptionsFor("anna") with { Store = store };
        await AssertUntrustworthy(() => VaultClient.UndoResetAsync(People.RootOf("anna"), options));
        Assert.Equal(2, account.Counter);
    }

    [Fact]
    public async Task Open_WithAnOlderKeyring_IsNoticed()
    {
        OpenResponse[] older = [.. _people.Vault.Memory.Open(AccountOf("anna"), since: 0)];
        await People.PutAsync(_anna, "Passport", "P123");
        _people.Vault.Script.Open = honest =>
        {
            // The newest Change, with the objects of the first one.
            OpenResponse[] messages = [.. honest];
            messages[^1].Change.Objects.Clear();
            messages[^1].Change.Objects.Add(older[^1].Change.Objects);
            return messages;
        };
        await AssertUntrustworthy(() => _people.DeviceOf("anna"));
    }

    /// <summary>
    /// If the vault could add a last Change of its own, it could show a new device a false past, such as a withdrawn grant that still
    /// counts.
    /// </summary>
    [Fact]
    public async Task Open_WithALastChangeThatTheOwnerDidNotSign_IsNoticed()
    {
        await People.PutAsync(await _people.DeviceOf("anna"), "Passport", "P123");
        using PrivateJwk own = PrivateJwk.GeneratePoint();
        _people.Vault.Script.Open = honest =>
        {
            OpenResponse[] messages = [.. honest];
            AppliedChange last = messages.Last(message => message.Change is not null).Change;
            last.Change = (VaultChange.ReadUnverified(last.Change) with { Keys = ObjectHash.Of("new keys") }).Sign(own);
            messages[0].State.Change = ByteString.CopyFrom(ObjectHash.Of(last.Change).ToArray());
            return messages;
        };
        await AssertUntrustworthy(() => _people.DeviceOf("anna"));
    }

    [Fact]
    public async Task Open_WithoutOneOfTheChanges_IsNoticed()
    {
        await People.PutAsync(_anna, "Passport", "P123");
        await People.PutAsync(_anna, "Diary", "secret");
        _people.Vault.Script.Open = honest => honest.Where((_, i) => i != 2);
        await AssertUntrustworthy(() => _people.DeviceOf("anna"));

        // Now the first Change is missing, too. A new device accepts a high first counter, because a deleted account may have come before.
        // The hash in the keyring still shows the lie.
        _people.Vault.Script.Open = honest => honest.Where((_, i) => i is not (1 or 2));
        await AssertUntrustworthy(() => _people.DeviceOf("anna"));
    }

    [Fact]
    public async Task Share_WithKeysThatTheVaultPutInBetween_IsNoticed()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, bank);
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        using PrivateJwk own = PrivateJwk.GeneratePoint();
        _people.Vault.Script.Keys = _ => new AccountKeys(AccountOf("bank"), 9, own.Public, [own.Public]).Sign(own);
        await AssertUntrustworthy(() => _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow));
        _people.Vault.Script.Keys = honest =>
            AccountKeys.Verify(honest) is var keys ? (keys with { Reading = [own.Public] }).Sign(own) : "";
        await AssertUntrustworthy(() => _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow));
    }

    [Fact]
    public async Task SharedWithMe_WithAGrantThatItsOwnerDidNotSign_LeavesItOut()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, bank);
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        await _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        using PrivateJwk own = PrivateJwk.GeneratePoint();
        _people.Vault.Script.Open = honest =>
            honest.Select(message =>
            {
                if (message.Grant is { } grant)
                {
                    grant.Grant = Protocol.Grant.ReadUnverified(grant.Grant).Sign(own);
                }

                return message;
            });
        await bank.RefreshAsync();
        Assert.Empty(await bank.SharedWithMeAsync());
    }

    /// <summary>
    /// A contact's former key counts only for withdrawn grants. So a thief who has it could make one with the vault's help.
    /// </summary>
    [Fact]
    public async Task GetShared_OfAGrantThatTheVaultCallsWithdrawn_IsRefused()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, bank);
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        await _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        _people.Vault.Script.Open = honest =>
            honest.Select(message =>
            {
                message.Grant?.Withdrawal = "x";
                return message;
            });
        await bank.RefreshAsync();
        SharedItem withdrawn = Assert.Single(await bank.SharedWithMeAsync());
        using var data = new MemoryStream();
        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => bank.GetSharedAsync(withdrawn, data));
        Assert.Equal((VaultFailure.GrantEnded, 0), (refused.Failure, data.Length));
    }

    [Fact]
    public async Task History_WithoutAnEntry_IsNoticed()
    {
        for (int i = 0; i < 12; i++)
        {
            await People.PutAsync(_anna, $"Note {i}", "text");
        }

        Assert.Equal(13, (await _anna.HistoryAsync()).Events.Length);
        _people.Vault.Script.History = page => page.Entries.RemoveAt(4);
        await AssertUntrustworthy(() => _anna.HistoryAsync());
        _people.Vault.Script.History = page => page.Entries.RemoveAt(0);
        await AssertUntrustworthy(() => _anna.HistoryAsync());
    }

    /// <summary>The rest of the chain is complete. Only the vault's signed statement shows that newer entries are missing.</summary>
    [Fact]
    public async Task History_WithoutTheNewestEntries_IsNoticed()
    {
        await People.PutAsync(_anna, "Passport", "P123");
        VaultHistory history = await _anna.HistoryAsync();
        Assert.True(history.IsSigned);
        Assert.Contains("statementSignature", history.Evidence, StringComparison.Ordinal);
        _people.Vault.Script.History = page =>
        {
            HistoryResponse older = _people.Vault.Memory.History(AccountOf("anna"), before: page.Entries[0].Index + 1);
            page.Entries.Clear();
            page.Proof.Clear();
            page.MergeFrom(older);
        };
        await AssertUntrustworthy(() => _anna.HistoryAsync());
    }

    private static VaultAccount AccountOf(string user) => new(VaultId.Parse("test-vault"), "https://login.test", user);

    private ReadStart StartOf(string name) => ReadOf(name).Start;

    private (ReadStart Start, byte[] Content) ReadOf(string name)
    {
        VaultItem item = _anna.List().Single(item => item.Card.Name == name);
        var request = new ReadRequest { Attribute = ByteString.CopyFrom(item.Id.ToArray()), Version = item.Version };
        return _people.Vault.Memory.Read(AccountOf("anna"), request);
    }

    private static async Task AssertUntrustworthy(Func<Task> action)
    {
        VaultException noticed = await Assert.ThrowsAsync<VaultException>(action);
        Assert.Equal(VaultFailure.Untrustworthy, noticed.Failure);
    }
}
