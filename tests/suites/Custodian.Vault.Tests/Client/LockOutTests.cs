using Custodian.Client.Testing;
using Custodian.Client.Testing.Vault;
using Custodian.Vault.Accounts;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Client;

/// <summary>No action of the owner or of the vault's operator may lock the owner out forever.</summary>
public sealed class LockOutTests : VaultUserTests
{
    private static readonly VaultAccount Anna = new(VaultId.Parse("test-vault"), "https://login.test", "anna");

    [Fact]
    public async Task Card_ThatBreaksTheFormat_IsListedWithoutNameAndCanBeReadAndRemoved()
    {
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        using (VaultSession session = await AccountOpening.OpenAsync(People.RootOf("anna"), _people.Vault.OptionsFor("anna"), default))
        using (ItemKey key = ItemKey.Draw())
        {
            using var ciphertext = new MemoryStream();
            EncryptedContent content = await Content.EncryptAsync(
                new MemoryStream([1, 2, 3]),
                ciphertext,
                key,
                Anna.Vault,
                passport.Id,
                RandomNumberGenerator.GetBytes(Content.RandomSize),
                progress: null,
                default
            );
            await session.Calls.UploadAsync(ciphertext, content.Hash, progress: null, default);
            string card = new Card("Scan", Type: "", File: null, content.DataSize, session.NowMs).Seal(key);
            await session.ChangeAsync(draft => draft.Put(passport.Id, 2, key, card, content.Hash), default);
        }

        var store = new MemoryVaultStore();
        await _people.DeviceOf("anna", store);
        VaultClient again = await _people.DeviceOf("anna", store);
        VaultItem scan = Assert.Single(again.List());
        Assert.Equal("", scan.Card.Name);
        Assert.Equal("\x1\x2\x3", await People.ReadAsync(again, scan));
        await again.RemoveAsync(scan.Id);
        Assert.Empty(again.List());
    }

    [Fact]
    public async Task ReadingKeys_BeyondTheMost_AreRefusedAndATheftIsStillAnswered()
    {
        using (VaultSession session = await AccountOpening.OpenAsync(People.RootOf("anna"), _people.Vault.OptionsFor("anna"), default))
        {
            await session.ChangeAsync(
                draft =>
                {
                    PrivateJwk[] more = [.. Enumerable.Range(1, 99).Select(_ => PrivateJwk.GenerateReading(0))];
                    draft.Keyring = draft.Keyring with { Reading = [.. draft.Keyring.Reading, .. more] };
                },
                default
            );
        }

        await _anna.RefreshAsync();
        VaultException full = await Assert.ThrowsAsync<VaultException>(() => _anna.ChangeReadingKeyAsync(0));
        Assert.Equal(VaultFailure.TooLarge, full.Failure);
        await _anna.ReplaceKeysAsync();
        await _people.DeviceOf("anna");
    }

    /// <summary>The operator restored a backup from before a withdrawal.</summary>
    [Fact]
    public async Task Open_OfARestoredVault_GoesOnWithDiscardStoreAndWithdrawsAgain()
    {
        var store = new MemoryVaultStore();
        _anna = await _people.DeviceOf("anna", store);
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, await _people.DeviceOf("bank"));
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        VaultShare share = await _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        int backup = _people.Vault.Memory.Account(Anna).Changes.Count;
        await _anna.WithdrawAsync(share.Id);

        await using TestVault restored = await TestVault.StartAsync();
        Restore(_people.Vault.Memory, restored.Memory, backup);
        VaultOptions options = restored.OptionsFor("anna") with { Store = store };
        VaultException older = await Assert.ThrowsAsync<VaultException>(() => VaultClient.OpenAsync(People.RootOf("anna"), options));
        Assert.Equal(VaultFailure.Untrustworthy, older.Failure);
        using (VaultClient again = await VaultClient.OpenAsync(People.RootOf("anna"), options with { DiscardStore = true }))
        {
            Assert.NotNull(Assert.Single(again.Shares).Withdrawn);
        }

        using VaultClient later = await VaultClient.OpenAsync(People.RootOf("anna"), options);
        Assert.Equal("P123", await People.ReadAsync(later, passport));
    }

    [Fact]
    public async Task Open_AfterAnotherDeviceDeletedTheAccount_BeginsAgainWithDiscardStore()
    {
        var store = new MemoryVaultStore();
        await _people.DeviceOf("anna", store);
        await _anna.DeleteAccountAsync();
        VaultException gone = await Assert.ThrowsAsync<VaultException>(() => _people.DeviceOf("anna", store));
        Assert.Equal(VaultFailure.AccountGone, gone.Failure);
        VaultOptions options = _people.Vault.OptionsFor("anna") with { Store = store, DiscardStore = true };
        using VaultClient successor = await VaultClient.OpenAsync(People.RootOf("anna"), options);
        Assert.Empty(successor.List());
    }

    /// <summary>Copies Anna's contents and her first Changes to another vault, as a restored backup would have them.</summary>
    private static void Restore(MemoryVault from, MemoryVault to, int changes)
    {
        MemoryAccount account = from.Account(Anna);
        foreach (PutItem item in account.Index.Versions.Values)
        {
            var request = new ReadRequest { Attribute = ByteString.CopyFrom(item.Attribute.ToArray()), Version = item.Version };
            byte[] content = from.Read(Anna, request).Content;
            to.Append(item.Content, content, content.Length);
        }

        foreach (string jws in account.Changes.Take(changes))
        {
            var request = new ChangeRequest { Change = jws };
            request.Objects.Add(VaultChange.ReadUnverified(jws).Objects.Select(hash => ByteString.CopyFromUtf8(account.FindObject(hash)!)));
            to.Change(Anna, request);
        }
    }
}
