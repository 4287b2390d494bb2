using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>Somebody asks an owner for an item and proposes the consent.</summary>
/// <param name="Asker">
/// The account that asks. The owner's app looks up this contact, and checks the signature with the contact's key.
/// </param>
/// <param name="Owner">The account that is asked.</param>
/// <param name="Kind">The kind of item that the asker wants, such as "passport".</param>
/// <param name="Consent">The proposed words.</param>
/// <param name="Time">The time of the ask, in Unix ms of the asker's device.</param>
internal sealed record Ask(VaultAccount Asker, VaultAccount Owner, string Kind, Consent Consent, long Time)
{
    private const string Type = "vault-ask+jws";
    private const string WrappedType = "vault-ask+jwe";

    /// <summary>Signs the ask and encrypts it for the owner.</summary>
    internal string Seal(PrivateJwk asker, IPublicReadingKey owner)
    {
        string jws = Jws.Sign(Type, asker, json =>
        {
            json.WriteString("vault", Owner.Vault.Value);
            json.WriteObject("asker", Asker.WriteUser);
            json.WriteObject("owner", Owner.WriteUser);
            json.WriteString("kind", Kind);
            json.WriteObject("consent", Consent.WriteFields);
            json.WriteNumber("time", Time);
        });
        return PaddedText.Seal(Encoding.ASCII.GetBytes(jws), padded => Jwe.SealFor(WrappedType, padded, owner));
    }

    /// <summary>Opens an ask. Use only the asker's account before <see cref="Verify"/> has checked the signature.</summary>
    /// <returns>The JWS, and the account that claims to have signed it.</returns>
    /// <exception cref="VaultFormatException">It is no ask for the owner of these keys.</exception>
    internal static (string Jws, VaultAccount Asker) Open(string jwe, IEnumerable<IPrivateReadingKey> keys)
    {
        string jws = PaddedText.ReadAscii(Jwe.OpenFor(WrappedType, jwe, keys), Type);
        return (jws, Read(Jws.ReadUnverified(Type, jws)).Asker);
    }

    /// <exception cref="VaultFormatException">It is no ask, or not signed by this key.</exception>
    internal static Ask Verify(string jws, PublicJwk asker) => Read(Jws.Verify(Type, jws, asker));

    private static Ask Read(byte[] payload) => Jws.Read(payload, "ask", fields =>
        {
            VaultId vault = fields.Vault();
            return new Ask(
                fields.Object("asker", user => VaultAccount.ReadUser(user, vault)),
                fields.Object("owner", user => VaultAccount.ReadUser(user, vault)),
                fields.Text("kind", Card.MaxNameLength),
                fields.Object("consent", Consent.ReadFields),
                fields.Time("time")
            );
        });
}
