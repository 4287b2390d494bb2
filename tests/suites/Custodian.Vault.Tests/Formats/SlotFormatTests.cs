using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Formats;

/// <summary>Slots and removals as docs/spec/passkeys.md describes them. The implementation in Python wrote the vector.</summary>
public sealed class SlotFormatTests
{
    private static readonly string VectorFile = Repository.PathOf("docs/spec/vectors/slot.json");
    private static readonly Person Owner = new("anna");
    private static readonly ObjectHash Change = Person.Hash("change");

    private readonly JsonNode _vector = JsonNode.Parse(File.ReadAllText(VectorFile))!;

    [PythonFact]
    [Trait("Stage", "vault")]
    public void Vector_OfASlot_IsReadByPython() => PythonScript.Run("check_slot.py", "read", VectorFile);

    [Fact]
    public void Vector_WithEitherSignature_HasOneId()
    {
        var account = new VaultAccount(VaultId.Parse(Text("vault")), Text("iss"), Text("sub"));
        using PrivateJwk signing = JsonFields.Read(Encoding.UTF8.GetBytes(_vector["signing"]!.ToJsonString()), "signing", PrivateJwk.Read);

        var slot = Slot.Verify(Text("slot", "jws"), account, signing.Public);

        Assert.Equal((Text("id"), Text("change")), (slot.Id.ToString(), slot.Change.ToString()));
        Assert.Equal(Text("flipped"), Passkeys.Flip(Text("slot", "jws")));
        Assert.Equal(slot, Slot.Verify(Text("flipped"), account, signing.Public));
        Assert.Equal(slot.Id, SlotRemoval.Verify(Text("removal", "jws"), account, signing.Public).Slot);
    }

    [Fact]
    public void Vector_WithThePasskeysOutput_GivesTheRoot()
    {
        byte[] info = new LengthPrefixed("custodian/vault/v1 passkey")
            .Lp(Text("vault"))
            .Lp(Text("iss"))
            .Lp(Text("sub"))
            .Lp(Text("rp_id"))
            .Lp(Bytes("credential"))
            .ToArray();

        byte[] key = HKDF.DeriveKey(HashAlgorithmName.SHA256, Bytes("prf"), 32, Bytes("salt"), info);

        Assert.Equal(Bytes("kek"), key);
        string jwe = (string)JsonNode.Parse(Text("slot", "payload"))!["root"]!;
        Assert.Equal(Bytes("root"), PaddedText.Unpad(Jwe.Open(Slot.RootType, jwe, key), "root").ToArray());
    }

    [Fact]
    public void Verify_FieldBeyondItsLimit_NamesIt()
    {
        (string Field, JsonNode? Value, string? Refused)[] cases =
        [
            ("sub", "ben", "slot.sub"),
            ("vault", "other.example", "slot.sub"),
            ("change", null, "slot.change"),
            ("credential", Zeros(15), "slot.credential"),
            ("credential", Zeros(1023), null),
            ("credential", Zeros(1024), "slot.credential"),
            ("salt", Zeros(31), "slot.salt"),
            ("name", "", "slot.name"),
            ("name", new string('ë', 100), null),
            ("name", new string('ë', 101), "slot.name"),
            ("time", -1, "slot.time"),
            ("root", "the root in the clear", Slot.RootType),
            ("root", Jwe.SealFor(Slot.RootType, new byte[32], Owner.Reading.Public), "slot.root"),
            ("root", Jwe.Seal(Slot.RootType, new byte[4 * PaddedText.Block], new byte[32]), null),
            ("root", Jwe.Seal(Slot.RootType, new byte[5 * PaddedText.Block], new byte[32]), "slot"),
            ("further", 1, "slot.further"),
        ];

        Assert.All(cases, each =>
        {
            string slot = Owner.SignSlot(Change, payload => payload[each.Field] = each.Value);
            Assert.Equal(each.Refused, RefusedField(() => Slot.Verify(slot, Owner.Account, Owner.Signing.Public)));
        });
        string removal = Owner.SignRemoval(Owner.SignSlot(Change), payload => payload["sub"] = "ben");
        Assert.Equal("removal.sub", RefusedField(() => SlotRemoval.Verify(removal, Owner.Account, Owner.Signing.Public)));
    }

    [Fact]
    public void Verify_SignedMutants_TakesThemOrNamesAField()
    {
        string slot = Owner.SignSlot(Change, payload => payload["root"] = Jwe.Seal(Slot.RootType, new byte[8], new byte[32]));

        AssertSomeRefused(Slot.Type, slot, jws => Slot.Verify(jws, Owner.Account, Owner.Signing.Public));
        AssertSomeRefused(SlotRemoval.Type, Owner.SignRemoval(slot), jws => SlotRemoval.Verify(jws, Owner.Account, Owner.Signing.Public));
    }

    private static void AssertSomeRefused(string type, string good, Action<string> verify)
    {
        string?[] refused =
        [
            .. Mutants
                .Of(Jws.ReadUnverified(type, good), 200, type)
                .Select(mutant => RefusedField(() => verify(Jws.Sign(type, mutant, Owner.Signing)))),
        ];
        Assert.Contains(refused, field => field is not null);
    }

    /// <summary>Null if the object is taken. Any other failure fails the test.</summary>
    private static string? RefusedField(Action verify) =>
        Record.Exception(verify) is { } failure ? Assert.IsType<VaultFormatException>(failure).Fault.Field : null;

    private static string Zeros(int length) => Base64Text.Encode(new byte[length]);

    private byte[] Bytes(string name) => Base64Text.Decode(Text(name));

    private string Text(params string[] path) => (string)path.Aggregate(_vector, (node, name) => node[name]!)!;
}
