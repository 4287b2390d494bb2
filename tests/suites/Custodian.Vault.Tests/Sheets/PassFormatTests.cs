using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>The form of a pass (sheets.md section 6).</summary>
public sealed class PassFormatTests
{
    private static readonly Person Owner = new("anna");
    private static readonly string Good = Sign();

    [Fact]
    public void Verify_APass_GivesWhatWasSigned_ForItsAccountOnly()
    {
        var read = SheetPass.Verify(Good, Owner.Account, Owner.Signing.Public);

        Assert.Equal(Passkeys.IdOf(Good), SheetPass.IdOf(read.Sign(Owner.Signing)));
        Assert.True(Slot.Verify(Good, Owner.Account, Owner.Signing.Public) is { Kind: SlotKind.Pass } slot && slot.PassKey == read.KeyHash);
        Assert.Equal(read.Record, SheetPass.ReadListed(Good, Owner.Account)?.Record);
        Assert.Null(SheetPass.ReadListed(Good, Owner.Account with { Subject = "ben" }));
        Assert.Null(SheetPass.ReadListed(Owner.SignSlot(read.Change), Owner.Account));
    }

    [Fact]
    public void Verify_WrongField_NamesIt()
    {
        (string Field, JsonNode? Value)[] cases =
        [
            ("sub", "ben"),
            ("change", null),
            ("set", "set"),
            ("set", "set.again-1"),
            ("set", "set.sheet-0"),
            ("record", Base64Text.Encode(new byte[15])),
            ("key", Base64Text.Encode(new byte[33])),
            ("key", Base64Text.Encode(new byte[32])),
            ("time", -1),
            ("further", 1),
        ];

        Assert.All(cases, each =>
        {
            JsonNode payload = JsonNode.Parse(Jws.ReadUnverified(SheetPass.Type, Good))!;
            payload[each.Field] = each.Value;
            Assert.Equal($"slot.{each.Field}", RefusedField(Encoding.UTF8.GetBytes(payload.ToJsonString())));
        });
    }

    [Fact]
    public void Verify_SignedMutants_TakesThemOrNamesAField()
    {
        string?[] refused = [.. Mutants.Of(Jws.ReadUnverified(SheetPass.Type, Good), 200, SheetPass.Type).Select(RefusedField)];

        Assert.Contains(refused, field => field is not null);
    }

    private static string Sign()
    {
        using HeldPass held = new();
        return held.Of(Owner, Person.Hash("change")).Sign(Owner.Signing);
    }

    /// <summary>Signs a payload. Null if the vault would take it. Any other failure fails the test.</summary>
    private static string? RefusedField(byte[] payload) =>
        Record.Exception(() => Slot.Verify(Jws.Sign(SheetPass.Type, payload, Owner.Signing), Owner.Account, Owner.Signing.Public))
            is { } failure
            ? Assert.IsType<VaultFormatException>(failure).Fault.Field
            : null;
}
