using Microsoft.IdentityModel.Tokens;

namespace Custodian.Server.Tokens;

/// <summary>The public keys of an issuer, from a file or from its OpenID provider. Thread-safe.</summary>
internal interface IIssuerKeys
{
    /// <summary>The keys to check with now; none if none count. Does not wait. The same object as long as the keys are the same.</summary>
    IReadOnlyList<SecurityKey> Current { get; }

    /// <summary>The time since the OpenID provider last gave its keys; null for a file, and before the provider's first answer.</summary>
    TimeSpan? Age { get; }

    /// <summary>The keys to check a token with. Null if the call cannot wait until the provider has given them.</summary>
    /// <param name="keyId">The key that the token names; null or empty if it names none.</param>
    Task<IReadOnlyList<SecurityKey>?> FindAsync(string? keyId, CancellationToken cancellation);
}
