using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>The public keys of an account, signed by its signing key.</summary>
/// <param name="Account">The account.</param>
/// <param name="Counter">Increases with every change of the keys. Clients refuse a lower counter than they have seen.</param>
/// <param name="Signing">Verifies every signature of the account. An invitation contains its thumbprint.</param>
/// <param name="Reading">The keys with which others encrypt for the account, newest first.</param>
internal sealed record AccountKeys(VaultAccount Account, long Counter, PublicJwk Signing, ImmutableArray<PublicJwk> Reading)
{
    /// <summary>The most reading keys that an account keeps.</summary>
    internal const int MaxReadingKeys = 100;

    private const string Type = "vault-keys+jws";

    /// <summary>The <see cref="HybridKeySlot"/> that the vault sent beside these keys, not checked; empty if it sent none.</summary>
    internal string HybridSlot { get; init; } = "";

    internal string Sign(PrivateJwk signing) => Jws.Sign(Type, signing, json =>
        {
            Account.Write(json);
            json.WriteNumber("counter", Counter);
            json.WriteObject("signing", Signing.Write);
            json.WriteList("reading", Reading, key => key.Write(json));
        });

    /// <summary>
    /// Reads the keys and checks that their signing key signed them. This does not prove that the keys belong to the account. Only the
    /// thumbprint from the account's owner proves that.
    /// </summary>
    /// <exception cref="VaultFormatException">The text contains no account keys, or another key signed it.</exception>
    internal static AccountKeys Verify(string jws)
    {
        AccountKeys keys = Jws.Read(Jws.ReadUnverified(Type, jws), "keys", Read);
        Jws.Verify(Type, jws, keys.Signing);
        return keys;
    }

    private static AccountKeys Read(JsonFields fields)
    {
        var account = VaultAccount.Read(fields);
        long counter = fields.Number("counter", 1);
        var signing = fields.Object("signing", PublicJwk.ReadPoint);
        ImmutableArray<PublicJwk> reading = fields.List("reading", MaxReadingKeys, PublicJwk.Read);
        return reading.IsEmpty ? throw fields.Wrong("reading", "at least one key") : new AccountKeys(account, counter, signing, reading);
    }
}
