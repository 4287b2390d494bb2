using Custodian.Client.Testing.Vault;

namespace Custodian.Vault.Tests.Formats;

/// <summary>
/// Tests which Changes a vault accepts, and why it refuses others. The account is in memory. The service uses the same rule.
/// </summary>
public sealed class ChangeRuleTests
{
    private static readonly Person Owner = new("anna");
    private static readonly Person Reader = new("bank");
    private static readonly Person Thief = new("eve");
    private static readonly byte[] Content = [1, 2, 3];

    private readonly MemoryAccount _vault = new(Owner.Account, new Dictionary<ObjectHash, byte[]> { [ObjectHash.Of(Content)] = Content });
    private readonly List<string> _objects = [];

    [Fact]
    public void FirstChange_SignedByTheKeyThatItBrings_IsApplied()
    {
        Assert.True(Apply(First()));
        Assert.Equal(1, _vault.Counter);
        Assert.Equal(Owner.Signing.Public.Thumbprint, _vault.Signing?.Thumbprint);
    }

    [Fact]
    public void FirstChange_WithoutKeys_IsRefused() => AssertRefused("change.keys", First() with { Keys = null });

    [Fact]
    public void Change_OfAnotherAccount_IsRefused() => AssertRefused("change.sub", First() with { Account = Reader.Account });

    [Fact]
    public void Change_SignedByAnotherKey_IsRefused()
    {
        Apply(First());
        string forged = Next().Sign(Thief.Signing);
        Assert.True(Assert.Throws<VaultFormatException>(() => _vault.TryApply(forged, _objects)).IsSignature);
    }

    [Fact]
    public void Change_ThatDoesNotFollowTheLast_IsNotApplied()
    {
        Apply(First());
        Assert.False(Apply(Next() with { Counter = 3 }));
        Assert.False(Apply(Next() with { Previous = Person.Hash("fork") }));
        Assert.True(Apply(Next()));
        Assert.Equal(2, _vault.Changes.Count);
    }

    [Fact]
    public void Put_OfANewVersion_NeedsTheNextNumber()
    {
        Apply(First());
        PutItem first = Put(1);
        Assert.True(Apply(Next() with { Put = [first] }));
        AssertRefused("change.put[0].version", Next() with { Put = [Put(3, first.Attribute)] });
        Assert.True(Apply(Next() with { Put = [Put(2, first.Attribute), Put(3, first.Attribute)] }));
        Assert.Equal(3u, _vault.NewestVersion(first.Attribute));
    }

    [Fact]
    public void Put_WithTheManifestOfAnotherVersion_IsRefused()
    {
        Apply(First());
        PutItem item = Put(1);
        AssertRefused("change.put[0].manifest", Next() with { Put = [item with { Version = 2 }] });
        AssertRefused("change.put[0].manifest", Next() with { Put = [item with { Attribute = AttributeId.Draw() }] });
        AssertRefused("change.put[0].manifest", Next() with { Put = [item with { Content = Person.Hash("other") }] });
        AssertRefused("change.put[1]", Next() with { Put = [item, item] });
    }

    [Fact]
    public void Put_WithoutItsObjectsOrContent_IsRefused()
    {
        Apply(First());
        AssertRefused("objects", Next() with { Put = [Put(1) with { Key = Person.Hash("not sent") }] });
        AssertRefused("change.put[0].content", Next() with { Put = [Put(1, content: Person.Hash("not uploaded"))] });
    }

    [Fact]
    public void Grant_OfAVersionThatIsThere_IsAppliedAndWithdrawn()
    {
        Apply(First());
        PutItem put = Put(1);
        GrantItem grant = GrantOf(put);
        Assert.True(Apply(Next() with { Put = [put], Grant = [grant] }));
        AssertRefused("change.grant[0]", Next() with { Grant = [grant] });
        AssertRefused("change.remove", Next() with { Remove = [new RemoveItem(put.Attribute, 1)] });

        var withdraw = new WithdrawItem(grant.Grant, Keep(new Withdrawal(Person.Vault, grant.Grant, 5).Sign(Owner.Signing)));
        AssertRefused("change.withdraw", Next() with { Withdraw = [withdraw, withdraw] });
        Assert.True(Apply(Next() with { Withdraw = [withdraw], Remove = [new RemoveItem(put.Attribute, 1)] }));
        AssertRefused("change.withdraw", Next() with { Withdraw = [withdraw] });
        Assert.Empty(_vault.Index.Versions);
        Assert.Equal(Protocol.AccountState.Hash([]), _vault.Index.State);
    }

    [Fact]
    public void Grant_OfAnotherManifestOrByAnotherOwner_IsRefused()
    {
        Apply(First());
        AssertRefused("change.grant[0].manifest", Next() with { Grant = [GrantOf(Put(1))] });
        PutItem put = Put(1);
        Apply(Next() with { Put = [put] });
        GrantItem foreign = GrantOf(put, from: new Person("carl"));
        AssertRefused("change.grant[0]", Next() with { Grant = [foreign] });
    }

    [Fact]
    public void Keys_Replaced_KeepManifestsByTheFormerKey()
    {
        Apply(First());
        PutItem put = Put(1);
        Apply(Next() with { Put = [put] });
        var after = new Person("anna");
        ObjectHash keys = Keep((after.Keys with { Counter = 2 }).Sign(after.Signing));
        Assert.True(Apply(Next() with { Keys = keys, Put = [put with { Key = Keep("rewrapped") }] }));
        Assert.False(_vault.TryApply((Next() with { Counter = 3 }).Sign(Owner.Signing), _objects));
        Assert.Throws<VaultFormatException>(() => _vault.TryApply(Next().Sign(Owner.Signing), _objects));
        Assert.True(_vault.TryApply((Next() with { Put = [put] }).Sign(after.Signing), _objects));
    }

    private bool Apply(VaultChange change) => _vault.TryApply(change.Sign(Owner.Signing), _objects);

    private void AssertRefused(string field, VaultChange change) =>
        Assert.Equal(field, Assert.Throws<VaultFormatException>(() => Apply(change)).Fault.Field);

    private VaultChange First() => Next() with { Keys = Keep(Owner.Keys.Sign(Owner.Signing)) };

    private VaultChange Next() =>
        new()
        {
            Account = Owner.Account,
            Counter = _vault.Counter + 1,
            Previous = _vault.LastChange,
            Keyring = Keep("keyring"),
        };

    private PutItem Put(uint version, AttributeId? itemId = null, ObjectHash? content = null)
    {
        using var key = ItemKey.Draw();
        ObjectHash card = Keep("card");
        Manifest manifest = Owner.Manifest(key, card, version, itemId) with { Content = content ?? ObjectHash.Of(Content) };
        ObjectHash hash = Keep(manifest.Sign(Owner.Signing));
        return new PutItem(manifest.Attribute, version, hash, card, Keep("wrapped key"), manifest.Content);
    }

    private GrantItem GrantOf(PutItem put, Person? from = null)
    {
        using var key = ItemKey.Draw();
        Manifest manifest = Owner.Manifest(key, put.Card, put.Version, put.Attribute);
        Grant grant = (from ?? Owner).GrantTo(Reader, manifest, "", Person.Hash("consent")) with { Manifest = put.Manifest };
        return new GrantItem(Keep(grant.Sign(Owner.Signing)), Keep("reader's key"), Keep("reader's consent"), Keep("own consent"));
    }

    private ObjectHash Keep(string item)
    {
        _objects.Add(item);
        return ObjectHash.Of(item);
    }
}
