namespace Custodian.Vault.Protocol;

/// <summary>
/// The owner no longer wants a slot. The account's key signs this, so a stolen login cannot take a passkey away. It needs no time: the
/// vault never takes a removed slot again, so a repeated removal removes nothing.
/// </summary>
/// <param name="Slot">The slot's id.</param>
internal sealed record SlotRemoval(VaultAccount Account, ObjectHash Slot)
{
    internal const string Type = "vault-slot-removal+jws";

    /// <exception cref="VaultFormatException">It is no removal of this account, or not signed by this key.</exception>
    internal static SlotRemoval Verify(string jws, VaultAccount account, PublicJwk owner) =>
        Jws.Read(Jws.Verify(Type, jws, owner), "removal", fields =>
            VaultAccount.Read(fields) == account
                ? new SlotRemoval(account, fields.Hash("slot"))
                : throw fields.Wrong("sub", "the account of the access token")
        );

    /// <summary>The JWS for RemoveSlot.</summary>
    internal string Sign(PrivateJwk signing) => Jws.Sign(Type, signing, json =>
        {
            Account.Write(json);
            json.WriteHash("slot", Slot);
        });
}
