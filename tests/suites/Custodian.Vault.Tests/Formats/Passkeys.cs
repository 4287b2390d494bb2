using System.Numerics;
using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Formats;

/// <summary>Writes slots and removals. Only the SDK for browsers has passkeys, so the tests sign their own.</summary>
internal static class Passkeys
{
    /// <summary>The order of P-256.</summary>
    private static readonly BigInteger Order = NumberOf(
        Convert.FromHexString("FFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551")
    );

    /// <summary>A new slot that names a Change.</summary>
    /// <param name="edit">Changes the payload before it is signed.</param>
    internal static string SignSlot(this Person owner, ObjectHash? change, Action<JsonObject>? edit = null)
    {
        JsonObject slot = Begin(owner);
        slot["change"] = change.ToString();
        slot["credential"] = Base64Text.Encode(RandomNumberGenerator.GetBytes(16));
        slot["salt"] = Base64Text.Encode(RandomNumberGenerator.GetBytes(32));
        slot["name"] = "Phone";
        slot["time"] = 1_700_000_000_000;
        slot["root"] = Jwe.Seal(Slot.RootType, PaddedText.Pad(new byte[32]), RandomNumberGenerator.GetBytes(32));
        edit?.Invoke(slot);
        return Jws.Sign(Slot.Type, Encoding.UTF8.GetBytes(slot.ToJsonString()), owner.Signing);
    }

    /// <inheritdoc cref="SignSlot" path="/param"/>
    internal static string SignRemoval(this Person owner, string slot, Action<JsonObject>? edit = null)
    {
        JsonObject removal = Begin(owner);
        removal["slot"] = IdOf(slot).ToString();
        edit?.Invoke(removal);
        return Jws.Sign(SlotRemoval.Type, Encoding.UTF8.GetBytes(removal.ToJsonString()), owner.Signing);
    }

    /// <summary>A new owner slot that names a Change.</summary>
    internal static string SignOwnerSlot(this Person owner, ObjectHash? change) =>
        OwnerSlot.Seal(owner.Account, change!.Value, SetId.Parse("set"), RecordId.Draw(), new byte[32], new byte[32]).Sign(owner.Signing);

    internal static ObjectHash IdOf(string slot) => ObjectHash.Of(Base64Text.Decode(slot.Split('.')[1]));

    /// <summary>The same JWS with its second valid signature, which needs no key: (r, n - s).</summary>
    internal static string Flip(string jws)
    {
        int start = jws.LastIndexOf('.') + 1;
        byte[] signature = Base64Text.Decode(jws.AsSpan(start));
        byte[] s = (Order - NumberOf(signature[32..])).ToByteArray(isUnsigned: true, isBigEndian: true);
        byte[] flipped = [.. signature[..32], .. new byte[32 - s.Length], .. s];
        return jws[..start] + Base64Text.Encode(flipped);
    }

    private static BigInteger NumberOf(byte[] bytes) => new(bytes, isUnsigned: true, isBigEndian: true);

    private static JsonObject Begin(Person owner) =>
        new()
        {
            ["v"] = 1,
            ["vault"] = owner.Account.Vault.Value,
            ["iss"] = owner.Account.Issuer,
            ["sub"] = owner.Account.Subject,
        };
}
