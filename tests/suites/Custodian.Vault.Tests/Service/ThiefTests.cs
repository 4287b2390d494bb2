using Custodian.Server.Data.Sqlite;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;

namespace Custodian.Vault.Tests.Service;

/// <summary>Somebody has an access token of Anna's, and none of her keys.</summary>
public sealed class ThiefTests : ServedVaultTests
{
    private Device _thief = null!;
    private Stored _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));

        // The same token, other keys.
        _thief = WithOtherKeys();
    }

    [Fact]
    public async Task EveryChangingCall_ChangesNothingOfTheAccount()
    {
        List<OpenResponse> before = await _anna.OpenAsync();
        byte[] content = Encoding.UTF8.GetBytes("forged");
        await _thief.UploadAsync(content);
        (_, PutItem item, string[] objects) = _thief.Draft(content, AttributeId.Draw());
        string keys = _thief.Person.Keys.Sign(_thief.Person.Signing);
        (VaultChange Change, string[] Objects)[] changes =
        [
            (_thief.Next(), []),
            (_thief.Next() with { Put = [item] }, objects),
            (_thief.Next() with { Remove = [new(_passport.Attribute, 1)] }, []),
            (_thief.Next() with { Keys = ObjectHash.Of(keys) }, [keys]),
            (_thief.Next() with { DeleteAccount = true }, []),
            (_thief.Next() with { ForgetKeyrings = true }, []),
        ];
        foreach ((VaultChange change, string[] brought) in changes)
        {
            Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => _thief.ApplyAsync(change, brought)));
        }

        List<OpenResponse> after = await _anna.OpenAsync();
        after[0].State.TimeMs = before[0].State.TimeMs;
        Assert.Equal(before, after);
        await _anna.PutAsync(Encoding.UTF8.GetBytes("another"));
    }

    [Fact]
    public async Task Change_ThatDoesNotFollowTheLast_IsRefusedBeforeItsSignatureIsChecked() =>
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _thief.ApplyAsync(_thief.Next() with { Counter = _thief.Counter + 2 })));

    [Fact]
    public async Task Change_ThatNamesSomethingTwice_IsRefusedBeforeItsSignatureIsChecked()
    {
        ObjectHash hash = Person.Hash("object");
        var put = new PutItem(_passport.Attribute, 1, hash, hash, hash, hash);
        var remove = new RemoveItem(_passport.Attribute, 1);
        var grant = new GrantItem(hash, hash, hash, hash);
        var withdraw = new WithdrawItem(hash, hash);
        VaultChange next = _thief.Next();
        VaultChange[] changes =
        [
            next with
            {
                Put = [put, put with { Key = Person.Hash("another") }],
            },
            next with
            {
                Remove = [remove, remove],
            },
            next with
            {
                Grant = [grant, grant],
            },
            next with
            {
                Withdraw = [withdraw, withdraw],
            },
        ];
        foreach (VaultChange change in changes)
        {
            Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _thief.ApplyAsync(change)));
        }
    }

    [Fact]
    public async Task Change_SignedByAnotherKey_IsRefusedBeforeStoredObjectsAreRead()
    {
        VaultStore store = _vault.Runtime.Store;
        byte[] row = store.Rows.Of(_anna.Person.Account);
        AccountHead head = await store.Database.ReadAsync(connection => AccountTable.Find(connection, row), CancellationToken.None);
        ObjectHash missing = Person.Hash("not sent");
        var item = new PutItem(_passport.Attribute, 1, missing, missing, missing, missing);
        VaultChange change = _thief.Next() with { Put = [item] };
        Assert.True(Refused(change).IsSignature);
        Assert.Equal("change.keys", Refused(change with { Keys = missing }).Fault.Field);

        VaultFormatException Refused(VaultChange forged)
        {
            // It has no tables, so reading anything would fail.
            using var empty = SqliteFile.Open(":memory:");
            var nothing = new ReceivedChangeObjects(new Dictionary<ObjectHash, byte[]>(), []);
            var contents = new StoredContents(empty, head, head.Signing, forged, nothing);
            string signed = forged.Sign(_thief.Person.Signing);
            return Assert.Throws<VaultFormatException>(() => ChangeRule.Check(signed, _anna.Person.Account, contents));
        }
    }

    [Fact]
    public async Task Change_WithMoreUploadsThanAnyoneNeeds_IsRefusedBeforeTheyAreRead()
    {
        var consents = new ObjectHash[11];
        for (int i = 0; i < consents.Length; i++)
        {
            byte[] consent = RandomNumberGenerator.GetBytes(ReceivedChangeObjects.MaxBytes);
            await _thief.UploadAsync(consent);
            consents[i] = ObjectHash.Of(consent);
        }

        Assert.Equal("BAD_SIGNATURE", await GrantAsync(consents[1..]));
        Assert.Equal("INVALID_REQUEST", await GrantAsync(consents));

        Task<string> GrantAsync(ObjectHash[] named)
        {
            ObjectHash missing = Person.Hash("not sent");
            IEnumerable<GrantItem> grants = named.Select(
                (consent, i) => new GrantItem(Person.Hash($"grant {i}"), missing, consent, missing)
            );
            return Device.RefusalOf(() => _thief.ApplyAsync(_thief.Next() with { Grant = [.. grants] }));
        }
    }

    [Fact]
    public async Task Read_GivesCiphertextAlone()
    {
        (ReadStart start, byte[] content) = await _thief.ReadAsync(_passport.Attribute);
        Assert.Equal(_passport.Ciphertext, content);
        Assert.StartsWith("key of", start.Key.ToStringUtf8(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reset_IsSeenAndEndedByTheOwner()
    {
        ResetResponse reset = await _thief.Client.ResetAsync(new ResetRequest { VaultId = Person.Vault.Value });
        Assert.Equal(reset.ResetMs, (await _anna.OpenAsync())[0].State.ResetMs);
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(0, (await _anna.OpenAsync())[0].State.ResetMs);
        Assert.Contains(VaultEvent.ResetAsked, HistoryTests.EventsOf(await HistoryTests.WaitForAsync(_anna, entries: 4)));
    }

    [Fact]
    public async Task TokenOfAnotherServerOrScope_IsRejected()
    {
        string custody = _folder.Issuer.TokenFor(Person.Vault.Value, "anna");
        string node = _folder.Issuer.TokenFor("node-1", "anna", claims => claims["scope"] = "vault");
        Assert.Equal("SCOPE_MISSING", await Device.RefusalOf(() => ResetWithAsync(custody)));
        Assert.Equal("TOKEN_REJECTED", await Device.RefusalOf(() => ResetWithAsync(node)));
    }

    private async Task ResetWithAsync(string token) =>
        await _vault.ClientWith(token).ResetAsync(new ResetRequest { VaultId = Person.Vault.Value });
}
