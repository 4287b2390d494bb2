namespace Custodian.Vault.Protocol;

/// <summary>An account's published hybrid key (hybrid.md, section 4).</summary>
/// <param name="Account">The reader's account.</param>
/// <param name="Change">The hash of the Change that was the last one when the slot was signed.</param>
/// <param name="Key">The key.</param>
/// <param name="Time">In Unix milliseconds. It makes the slot differ from a removed one, which the vault does not take again.</param>
internal sealed record HybridKeySlot(VaultAccount Account, ObjectHash Change, HybridPublicKey Key, long Time)
{
    internal const string Type = "vault-hybrid-key+jws";

    /// <summary>See <see cref="Slot.Id"/>.</summary>
    internal static ObjectHash IdOf(string jws) => ObjectHash.Of(Jws.ReadUnverified(Type, jws));

    /// <exception cref="VaultFormatException">It is no valid key of this account, or not signed by this key.</exception>
    internal static HybridKeySlot Verify(string jws, VaultAccount account, PublicJwk signing) =>
        Jws.Read(Jws.Verify(Type, jws, signing), "hybrid-key", fields =>
            VaultAccount.Read(fields) == account
                ? new HybridKeySlot(account, fields.Hash("change"), HybridPublicKey.Read(fields, "key"), fields.Time("time"))
                : throw fields.Wrong("sub", "the reader's account")
        );

    internal string Sign(PrivateJwk signing) => Jws.Sign(Type, signing, json =>
        {
            Account.Write(json);
            json.WriteHash("change", Change);
            json.WriteString("key", Base64Text.Encode(Key.Bytes));
            json.WriteNumber("time", Time);
        });
}
