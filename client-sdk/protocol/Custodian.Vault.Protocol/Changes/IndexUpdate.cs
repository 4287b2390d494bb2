namespace Custodian.Vault.Protocol;

/// <summary>
/// The owner replaces the index of folders, names and the trash (docs/spec/folders.md, section 4). The account's key signs this, so a
/// stolen login cannot change the index. It needs no time: no two indexes have the same bytes, so an old update follows no later index.
/// </summary>
/// <param name="Index">The hash of the new index.</param>
/// <param name="Previous">The hash of the index that it replaces; null for the first one.</param>
internal sealed record IndexUpdate(VaultAccount Account, ObjectHash Index, ObjectHash? Previous)
{
    internal const string Type = "vault-index+jws";

    /// <summary>The longest encrypted index, in bytes.</summary>
    internal const int MaxIndexBytes = 4 << 20;

    /// <exception cref="VaultFormatException">It is no update of this account, or not signed by this key.</exception>
    internal static IndexUpdate Verify(string jws, VaultAccount account, PublicJwk owner) =>
        Jws.Read(Jws.Verify(Type, jws, owner), "update", fields =>
            VaultAccount.Read(fields) == account
                ? new IndexUpdate(account, fields.Hash("index"), fields.OptionalHash("previous"))
                : throw fields.Wrong("sub", "the account of the access token")
        );

    /// <summary>The JWS for PutIndex.</summary>
    internal string Sign(PrivateJwk signing) => Jws.Sign(Type, signing, json =>
        {
            Account.Write(json);
            json.WriteHash("index", Index);
            json.WriteHash("previous", Previous);
        });
}
