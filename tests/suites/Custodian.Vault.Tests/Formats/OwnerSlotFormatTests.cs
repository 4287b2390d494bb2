using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Formats;

/// <summary>Owner slots as docs/spec/new-key.md describes them. The implementation in Python wrote the vector.</summary>
public sealed class OwnerSlotFormatTests
{
    private static readonly string VectorFile = Repository.PathOf("docs/spec/vectors/owner-slot.json");
    private static readonly Person Owner = new("anna");
    private static readonly string Good = Owner.SignOwnerSlot(Person.Hash("change"));

    private readonly JsonNode _vector = JsonNode.Parse(File.ReadAllText(VectorFile))!;

    [PythonFact]
    [Trait("Stage", "vault")]
    public void Vector_OfAnOwnerSlot_IsReadByPython() => PythonScript.Run("check_owner_slot.py", "read", VectorFile);

    [Fact]
    public void Vector_WithTheRoot_GivesTheOwnerKey_AndIsWrittenAgainToTheByte()
    {
        var account = new VaultAccount(VaultId.Parse(Text("vault")), Text("iss"), Text("sub"));
        using PrivateJwk signing = JsonFields.Read(Encoding.UTF8.GetBytes(_vector["signing"]!.ToJsonString()), "signing", PrivateJwk.Read);

        var slot = OwnerSlot.Verify(Text("slot", "jws"), account, signing.Public);

        Assert.Equal((Text("change"), Text("set")), (slot.Change.ToString(), slot.Set.Value));
        Assert.Equal(Bytes("kek"), OwnerSlot.DeriveKey(Bytes("root"), account, slot.Set, slot.Record));
        Assert.Equal(Bytes("owner_key"), slot.Open(Bytes("root")));
        Assert.Equal(Text("slot", "payload"), Encoding.UTF8.GetString(Jws.ReadUnverified(OwnerSlot.Type, slot.Sign(signing))));
        Assert.Equal(Text("id"), Slot.Verify(Text("slot", "jws"), account, signing.Public).Id.ToString());
    }

    [Fact]
    public void Open_WithAnotherRootAccountSetOrRecord_GivesNothing()
    {
        (byte[] root, byte[] ownerKey) = (RandomNumberGenerator.GetBytes(32), RandomNumberGenerator.GetBytes(32));
        var slot = OwnerSlot.Seal(Owner.Account, Person.Hash("change"), SetId.Parse("set"), RecordId.Draw(), root, ownerKey);
        byte[] key = OwnerSlot.DeriveKey(root, slot.Account, slot.Set, slot.Record);
        OwnerSlot[] others =
        [
            slot with
            {
                Account = slot.Account with { Subject = "ben" },
            },
            slot with
            {
                Set = SetId.Parse("set.again-1"),
            },
            slot with
            {
                Record = RecordId.Draw(),
            },
            slot with
            {
                Key = DirectJwe.Seal(OwnerSlot.KeyType, new byte[31], key),
            },
        ];

        Assert.Equal(ownerKey, slot.Open(root));
        Assert.Null(slot.Open(new byte[32]));
        Assert.All(others, other => Assert.Null(other.Open(root)));
    }

    [Fact]
    public void Verify_WrongField_NamesIt()
    {
        (string Field, JsonNode? Value, string Refused)[] cases =
        [
            ("sub", "ben", "slot.sub"),
            ("change", null, "slot.change"),
            ("set", "No Set", "slot.set"),
            ("record", Base64Text.Encode(new byte[15]), "slot.record"),
            ("key", "the key in the clear", OwnerSlot.KeyType),
            ("key", Jwe.SealFor(OwnerSlot.KeyType, new byte[32], Owner.Reading.Public), "slot.key"),
            ("key", DirectJwe.Seal(OwnerSlot.KeyType, new byte[2200], new byte[32]), "slot"),
            ("further", 1, "slot.further"),
        ];

        Assert.All(cases, each =>
        {
            JsonNode payload = JsonNode.Parse(Jws.ReadUnverified(OwnerSlot.Type, Good))!;
            payload[each.Field] = each.Value;
            Assert.Equal(each.Refused, RefusedField(Encoding.UTF8.GetBytes(payload.ToJsonString())));
        });
    }

    [Fact]
    public void Verify_SignedMutants_TakesThemOrNamesAField()
    {
        string?[] refused = [.. Mutants.Of(Jws.ReadUnverified(OwnerSlot.Type, Good), 200, OwnerSlot.Type).Select(RefusedField)];

        Assert.Contains(refused, field => field is not null);
    }

    /// <summary>Signs a payload. Null if the vault would take it. Any other failure fails the test.</summary>
    private static string? RefusedField(byte[] payload) =>
        Record.Exception(() => Slot.Verify(Jws.Sign(OwnerSlot.Type, payload, Owner.Signing), Owner.Account, Owner.Signing.Public))
            is { } failure
            ? Assert.IsType<VaultFormatException>(failure).Fault.Field
            : null;

    private byte[] Bytes(string name) => Base64Text.Decode(Text(name));

    private string Text(params string[] path) => (string)path.Aggregate(_vector, (node, name) => node[name]!)!;
}
