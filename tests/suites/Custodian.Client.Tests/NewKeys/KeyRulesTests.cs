using System.Collections.Immutable;
using Custodian.Vault;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>
/// The rules for destroying a key and for a fresh start. The vault opens with the key "present", and an account that a reset has replaced
/// opens with "former". After a second reset, another one opens with "other".
/// </summary>
public sealed class KeyRulesTests : IAsyncLifetime
{
    private readonly Dictionary<string, SecretBytes> _keys = [];
    private VaultKeyrings _vault = null!;
    private VaultKeyrings _afterTwoResets = null!;
    private VaultKeyrings _empty = null!;

    public async ValueTask InitializeAsync()
    {
        await using TestVault vault = await TestVault.StartAsync();
        Dictionary<string, OlderAccount> accounts = [];
        foreach (string name in (string[])["present", "former", "other"])
        {
            _keys[name] = VaultRoots.Make(RootHolder.Custodians);
            using VaultClient begun = await VaultClient.OpenAsync(_keys[name].Memory, vault.OptionsFor(name));
            accounts[name] = new() { Keyrings = { (await AskAsync(name)).Shown.Present.Select(ByteString.CopyFromUtf8) } };
        }

        _keys["crlf"] = new(Encoding.ASCII.GetBytes(Encoding.ASCII.GetString(_keys["present"].Span).ReplaceLineEndings("\r\n")));
        _empty = await AskAsync("nobody");
        _vault = await AskAsync("present", "former");
        _afterTwoResets = await AskAsync("present", "former", "other");

        Task<VaultKeyrings> AskAsync(string user, params string[] older)
        {
            vault.Script.Open = honest => honest.Concat(older.Select(name => new OpenResponse { Older = accounts[name] }));
            return new UserServers { Vault = vault.OptionsFor(user) }.KeyringsAsync();
        }
    }

    public ValueTask DisposeAsync()
    {
        _keys.Values.ToList().ForEach(key => key.Dispose());
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("present", false, "", VaultNeed.Certain)]
    [InlineData("present", false, "other former", VaultNeed.Certain)]
    [InlineData("present", false, "crlf", VaultNeed.None)]
    [InlineData("former", false, "present", VaultNeed.Certain)]
    [InlineData("other", false, "", VaultNeed.None)]
    [InlineData("other", true, "", VaultNeed.Possible)]
    [InlineData("", true, "present", VaultNeed.Possible)]
    [InlineData("", true, "present former", VaultNeed.None)]
    public void NeedOf_AVaultWithAnOlderAccount_JudgesEachAccountByItself(string destroyed, bool hasUnknown, string staying, VaultNeed need)
    {
        KeyDestruction destruction = new(Keys(destroyed), hasUnknown, Keys(staying));

        Assert.Equal(need, destruction.NeedOf(_vault));
        Assert.Equal(VaultNeed.None, destruction.NeedOf(_empty));
    }

    [Theory]
    [InlineData("former", false, "present other", VaultNeed.Certain)]
    [InlineData("other", false, "present former", VaultNeed.Certain)]
    [InlineData("", true, "present former", VaultNeed.Possible)]
    [InlineData("", true, "present former other", VaultNeed.None)]
    public void NeedOf_AVaultWithTwoOlderAccounts_JudgesEachAccountByItself(
        string destroyed,
        bool hasUnknown,
        string staying,
        VaultNeed need
    ) => Assert.Equal(need, new KeyDestruction(Keys(destroyed), hasUnknown, Keys(staying)).NeedOf(_afterTwoResets));

    [Theory]
    [InlineData("present", "present other", false)]
    [InlineData("present", "crlf", true)]
    [InlineData("", "", false)]
    public void MayLoseKey_OfKnownKeys_IsFalseOnlyIfEachStaysExactly(string destroyed, string staying, bool mayLose) =>
        Assert.Equal(mayLose, new KeyDestruction(Keys(destroyed), HasUnknownKey: false, Keys(staying)).MayLoseKey);

    [Theory]
    [InlineData("present", false, KeyStanding.Confirmed)]
    [InlineData("crlf", null, KeyStanding.OtherSpelling)]
    [InlineData("former", null, KeyStanding.OpensFormerVault)]
    [InlineData("other", true, KeyStanding.DoesNotOpenVault)]
    public void Judge_WithAVault_GoesByTheVaultAndNotByTheRecord(string key, bool? isInRecord, KeyStanding standing) =>
        Assert.Equal(standing, FreshStartRule.Judge(_keys[key], _vault, isInRecord));

    [Theory]
    [InlineData(true, KeyStanding.Confirmed)]
    [InlineData(false, KeyStanding.NotInRecord)]
    [InlineData(null, KeyStanding.Unconfirmed)]
    public void Judge_WithoutAnAccountAtAVault_GoesByTheRecord(bool? isInRecord, KeyStanding standing)
    {
        Assert.Equal(standing, FreshStartRule.Judge(_keys["other"], vault: null, isInRecord));
        Assert.Equal(standing, FreshStartRule.Judge(_keys["other"], _empty, isInRecord));
    }

    private ImmutableArray<SecretBytes> Keys(string names) =>
        [.. names.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(name => _keys[name])];
}
