namespace Custodian.Vault.Protocol;

/// <summary>A request as it travels. Its format is right. Only <see cref="Verify"/> or <see cref="IsSignedBy"/> tells who signed it.</summary>
internal sealed class SignedRequest
{
    internal const string Type = "vault-request+jws";

    /// <summary>The longest JWS, in bytes.</summary>
    internal const int MaxSize = 8192;

    private SignedRequest(string jws, byte[] payload) =>
        (Jws, Id, Request) = (jws, ObjectHash.Of(payload), Protocol.Jws.Read(payload, "request", ConsentRequest.Read));

    internal string Jws { get; }

    /// <summary>The hash of the payload. The hash of the JWS would not do: anybody can turn an ECDSA signature into a second valid one.</summary>
    internal ObjectHash Id { get; }

    internal ConsentRequest Request { get; }

    /// <exception cref="VaultFormatException">It is no request.</exception>
    internal static SignedRequest ReadUnverified(string jws) =>
        jws.Length <= MaxSize
            ? new SignedRequest(jws, Protocol.Jws.ReadUnverified(Type, jws))
            : throw new VaultFormatException("request", $"at most {MaxSize} bytes when it is signed");

    internal bool IsSignedBy(PublicJwk key) => Protocol.Jws.IsSignedBy(Type, Jws, key);

    /// <summary>The checks of a person's app before it asks any server about the request.</summary>
    /// <param name="vault">The person's vault.</param>
    /// <param name="nowMs">The vault's time.</param>
    /// <param name="allowTrial">Whether the request may come from a site on this computer.</param>
    /// <exception cref="RequestRefusedException">The person cannot answer it.</exception>
    internal void CheckUsable(VaultId vault, long nowMs, bool allowTrial)
    {
        Require(Request.Asker.Vault == vault, RequestFault.OtherVault, $"the request is for another vault, {Request.Asker.Vault}");
        Require(nowMs < Request.Expires, RequestFault.Expired, "the request has expired; ask for a new link");
        Require(
            allowTrial || !Request.Domain.IsTrial,
            RequestFault.Trial,
            $"the request comes from {Request.Domain}, which is allowed only in a trial"
        );
    }

    /// <summary>Checks that the request comes from the business that runs its domain.</summary>
    /// <param name="contactFile">The file that the domain has just served.</param>
    /// <param name="keys">The asker's keys, as the vault shows them.</param>
    /// <exception cref="RequestRefusedException">It does not.</exception>
    internal void Verify(Invitation contactFile, AccountKeys keys)
    {
        Require(
            contactFile.Account == Request.Asker,
            RequestFault.NotTheDomains,
            $"the request is not from {Request.Domain}: that site names another account"
        );
        Require(
            keys.Account == Request.Asker && keys.Signing.Thumbprint == contactFile.Signing,
            RequestFault.NotTheDomains,
            $"the vault shows another key for {Request.Domain} than that site names"
        );
        Require(
            IsSignedBy(keys.Signing),
            RequestFault.WrongSignature,
            $"the request is not signed by the key of {Request.Domain}: the link is cut off, changed or forged; ask for a new one"
        );
    }

    private static void Require(bool holds, RequestFault fault, string otherwise)
    {
        if (!holds)
        {
            throw new RequestRefusedException(fault, otherwise);
        }
    }
}
