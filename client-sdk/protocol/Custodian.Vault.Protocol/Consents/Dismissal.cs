using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>
/// The owner has answered or declined some asks, and the vault may remove them. The account's key signs this, so a stolen login cannot hide
/// asks. It needs no time: the vault draws a new id for each ask, so a repeated dismissal removes nothing.
/// </summary>
/// <param name="Account">The account that was asked.</param>
/// <param name="Asks">The ids that the vault gave the asks: 1 to <see cref="MaxAsks"/>.</param>
internal sealed record Dismissal(VaultAccount Account, ImmutableArray<UInt128> Asks)
{
    internal const int MaxAsks = 100;

    private const string Type = "vault-dismiss+jws";

    internal string Sign(PrivateJwk owner) => Jws.Sign(Type, owner, json =>
        {
            Account.Write(json);
            json.WriteList("asks", Asks, ask => json.WriteString("id", Base64Text.Encode(Identifier16.ToArray(ask))));
        });

    /// <exception cref="VaultFormatException">It is no dismissal of this account, or not signed by this key.</exception>
    internal static Dismissal Verify(string jws, VaultAccount account, PublicJwk owner) =>
        Jws.Read(Jws.Verify(Type, jws, owner), "dismissal", fields =>
        {
            if (VaultAccount.Read(fields) != account)
            {
                throw fields.Wrong("sub", "the account of the access token");
            }

            ImmutableArray<UInt128> asks = fields.List("asks", MaxAsks, ReadId);
            return asks.IsEmpty ? throw fields.Wrong("asks", $"1 to {MaxAsks} asks") : new Dismissal(account, asks);
        });

    private static UInt128 ReadId(JsonFields ask) =>
        Identifier16.TryRead(ask.Bytes("id", Identifier16.Size), out UInt128 id) ? id : default;
}
