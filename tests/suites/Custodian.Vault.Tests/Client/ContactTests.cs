using Custodian.Vault.Accounts;

namespace Custodian.Vault.Tests.Client;

/// <summary>Contacts keep their checked knowledge of each other, even if the vault lies later or one of them replaces keys.</summary>
public sealed class ContactTests : VaultUserTests
{
    private VaultClient _bank = null!;
    private VaultContact _asOwner = null!;
    private VaultContact _asReader = null!;
    private VaultItem _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _bank = await _people.DeviceOf("bank");
        (_asOwner, _asReader) = await People.IntroduceAsync(_anna, _bank);
        _passport = await People.PutAsync(_anna, "Passport", "P123");
    }

    [Fact]
    public async Task Shares_WithAConsentThatCannotBeRead_AreStillListedAndCanBeWithdrawn()
    {
        await ShareAsync();
        using PrivateJwk reader = PrivateJwk.GenerateReading(0);
        await GrantAsync(reader.Public, "{}"u8.ToArray(), People.Tomorrow.ToUnixTimeMilliseconds());

        await _anna.RefreshAsync();
        Assert.Equal(["", People.Words.Text], _anna.Shares.Select(share => share.Consent.Text).Order());
        await _anna.WithdrawAsync(_anna.Shares.Single(share => share.Consent.Text.Length == 0).Id);
        await _bank.RefreshAsync();
        Assert.Single(await _bank.SharedWithMeAsync());
    }

    /// <summary>The formats have times long after the year 9999, such as for "no end". The runtime has none.</summary>
    [Fact]
    public async Task List_WithTimesThatThePlatformDoesNotHave_HasEverything()
    {
        Consent words = People.Words.At(JsonFields.MaxNumber) with { KeptUntil = JsonFields.MaxNumber };
        using (VaultSession anna = await AccountOpening.OpenAsync(People.RootOf("anna"), _people.Vault.OptionsFor("anna"), default))
        {
            PublicJwk reader = await ReadingKeyAsync(anna, "bank");
            await GrantAsync(reader, words.Write(new byte[Consent.SaltSize]), until: JsonFields.MaxNumber);
            using Keyring keyring = anna.OpenKeyring();
            var ask = new Ask(anna.Account, AccountOf("bank"), "statement", words, JsonFields.MaxNumber);
            await anna.Calls.AskAsync(AccountOf("bank"), ask.Seal(keyring.Signing, reader), default);
        }

        await _anna.RefreshAsync();
        await ShareAsync();
        await _anna.AskAsync(_asReader, "letter", People.Words);
        await _bank.RefreshAsync();

        Assert.Equal([People.Tomorrow.Year, 9999], (await _bank.SharedWithMeAsync()).Select(item => item.Until.Year).Order());
        Assert.Equal(["letter", "statement"], (await _bank.AsksAsync()).Select(ask => ask.Kind).Order());
        Assert.Equal(2, _anna.Shares.Count);
    }

    [Fact]
    public async Task SharedWithMe_AfterTheOwnerReplacedTheirKeys_StillHasTheProof()
    {
        await ShareAsync();
        await _anna.ReplaceKeysAsync();
        await _bank.RefreshAsync();
        Assert.True(Assert.Single(await _bank.SharedWithMeAsync()).IsWithdrawn);
        await _bank.AddContactAsync("Anna", _anna.Invitation);
        Assert.True(Assert.Single(await _bank.SharedWithMeAsync()).IsWithdrawn);
    }

    /// <summary>A thief has the former keys, and the vault helps.</summary>
    [Fact]
    public async Task SharedWithMe_WithAGrantInForceByAFormerKey_LeavesItOut()
    {
        await ShareAsync();
        await _anna.ReplaceKeysAsync();
        await _bank.AddContactAsync("Anna", _anna.Invitation);
        _people.Vault.Script.Open = honest =>
            honest.Select(message =>
            {
                message.Grant?.Withdrawal = "";
                return message;
            });
        await _bank.RefreshAsync();
        Assert.Empty(await _bank.SharedWithMeAsync());
    }

    [Fact]
    public async Task Asks_FromAContactWhoDeletedTheirAccount_HideNoOthers()
    {
        VaultClient shop = await _people.DeviceOf("shop");
        await _anna.AddContactAsync("The shop", shop.Invitation);
        await shop.AskAsync(await shop.AddContactAsync("Anna", _anna.Invitation), "address", People.Words);
        await _bank.AskAsync(_asOwner, "passport", People.Words);
        await shop.DeleteAccountAsync();
        await _anna.RefreshAsync();
        Assert.Contains(await _anna.AsksAsync(), ask => ask.Kind == "passport");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Keys_OlderThanThoseSeen_AreRefusedAfterAnAskOrTheSameInvitation(bool isInvited)
    {
        string older = _people.Vault.Memory.Account(AccountOf("bank")).SignedKeys!;
        await _bank.ChangeReadingKeyAsync(0);
        await _anna.AskAsync(_asReader, "statement", People.Words);
        if (isInvited)
        {
            await _anna.AddContactAsync("My bank", _bank.Invitation);
        }

        _people.Vault.Script.Keys = _ => older;
        VaultException noticed = await Assert.ThrowsAsync<VaultException>(ShareAsync);
        Assert.Equal(VaultFailure.Untrustworthy, noticed.Failure);
        await Assert.ThrowsAsync<VaultException>(() => _anna.AddContactAsync("My bank", _bank.Invitation));
    }

    /// <summary>The device has not heard of the new keys. That is no reason to distrust the vault.</summary>
    [Theory]
    [InlineData("get")]
    [InlineData("share")]
    [InlineData("reading key")]
    [InlineData("all keys")]
    public async Task Device_AfterAnotherOneReplacedTheKeys_GoesOn(string what)
    {
        VaultClient other = await _people.DeviceOf("anna");
        await other.ReplaceKeysAsync();
        await other.AddContactAsync(_asReader.Name, _bank.Invitation);
        Task work = what switch
        {
            "get" => _anna.GetAsync(_passport.Id, Stream.Null),
            "share" => ShareAsync(),
            "reading key" => _anna.ChangeReadingKeyAsync(0),
            _ => _anna.ReplaceKeysAsync(),
        };
        await work;
        Assert.Equal("P123", await People.ReadAsync(await _people.DeviceOf("anna"), _passport));
    }

    [Fact]
    public async Task AddContact_WhoHasNoAccount_SaysSo()
    {
        string invitation = _bank.Invitation;
        await _bank.DeleteAccountAsync();
        VaultException none = await Assert.ThrowsAsync<VaultException>(() => _anna.AddContactAsync("My bank", invitation));
        Assert.Equal(VaultFailure.NotFound, none.Failure);
        Assert.Contains("no account of My bank", none.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RemoveContact_WhoMayReadSomething_EndsThat()
    {
        await ShareAsync();
        await _anna.RemoveContactAsync(_asReader);
        Assert.Empty(_anna.Contacts);
        Assert.NotNull(Assert.Single(_anna.Shares).Withdrawn);
    }

    /// <summary>A business has thousands of contacts. It must still be able to replace its keys after a theft.</summary>
    [Fact]
    [Trait("Stage", "vault")]
    public async Task RemoveContact_WhileTheKeyringIsFull_MakesRoomForNewKeys()
    {
        await FillKeyringAsync(nameLength: Card.MaxNameLength);
        await FillKeyringAsync(nameLength: 1);
        await _anna.RefreshAsync();
        VaultException full = await Assert.ThrowsAsync<VaultException>(() => _anna.ReplaceKeysAsync());
        Assert.Equal(VaultFailure.TooLarge, full.Failure);
        await _anna.RemoveContactAsync(_anna.Contacts.First(contact => contact.Name.Length == Card.MaxNameLength));
        await _anna.ReplaceKeysAsync();
    }

    private static VaultAccount AccountOf(string user) => new(VaultId.Parse("test-vault"), "https://login.test", user);

    private static async Task<PublicJwk> ReadingKeyAsync(VaultSession session, string user) =>
        AccountKeys.Verify((await session.Calls.GetKeysAsync(AccountOf(user), default)).Keys).Reading[0];

    /// <summary>Anna lets the bank read the passport, with an app that does not check what it signs.</summary>
    private async Task GrantAsync(PublicJwk reader, byte[] consent, long until)
    {
        using VaultSession session = await AccountOpening.OpenAsync(People.RootOf("anna"), _people.Vault.OptionsFor("anna"), default);
        using ItemKey key = ItemKey.Draw();
        var grant = new Grant(
            GrantId.Draw(),
            session.Account,
            AccountOf("bank"),
            reader.Thumbprint,
            _passport.Id,
            _passport.Version,
            session.State.Held(_passport.Id, _passport.Version).Manifest,
            session.NowMs,
            until,
            ObjectHash.Of(consent)
        );
        await session.ChangeAsync(draft => draft.Give(grant, key, reader, consent), default);
    }

    /// <summary>Adds contacts with names of this length until there is no room for another one.</summary>
    private async Task FillKeyringAsync(int nameLength)
    {
        using VaultSession session = await AccountOpening.OpenAsync(People.RootOf("anna"), _people.Vault.OptionsFor("anna"), default);
        for (int number = 1024; number > 0; number /= 2)
        {
            IEnumerable<Contact> more = Enumerable
                .Range(number, number)
                .Select(i => new Contact(new string('x', nameLength), AccountOf($"{nameLength} {i}"), ObjectHash.Of("key"), Counter: 0));
            try
            {
                await session.ChangeAsync(
                    draft => draft.Keyring = draft.Keyring with { Contacts = [.. draft.Keyring.Contacts, .. more] },
                    default
                );
            }
            catch (VaultException full) when (full.Failure == VaultFailure.TooLarge)
            {
                // Half as many may fit.
            }
        }
    }

    private Task<VaultShare> ShareAsync() => _anna.ShareAsync(_passport.Id, _asReader, People.Words, People.Tomorrow);
}
