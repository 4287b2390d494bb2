using System.Security.Cryptography;
using Custodian.Server.Tokens;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Trial;

/// <summary>The one issuer that a trial's servers trust. Thread-safe.</summary>
/// <param name="signingKey">Null if only the developer's backend has it.</param>
internal sealed class TrialIssuer(string name, string jwks, ECDsa? signingKey) : IIssuerKeys, IDisposable
{
    internal const string KeyFile = "issuer-key.pem";

    private readonly Lock _signing = new();

    public IReadOnlyList<SecurityKey> Current { get; } = Jwks.Parse(jwks);

    public TimeSpan? Age => null;

    /// <summary>Keeps the signing key of an earlier trial, so that a running backend's tokens stay valid.</summary>
    internal static TrialIssuer Open(TrialSettings settings, TrialFolder folder)
    {
        if (settings.KeyFile is { } own)
        {
            return new TrialIssuer(settings.Issuer, PublicKeys.JwksOfFile(own), signingKey: null);
        }

        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        string file = folder.PathOf(KeyFile);
        try
        {
            if (File.Exists(file))
            {
                key.ImportFromPem(File.ReadAllText(file));
            }

            folder.Write(KeyFile, key.ExportPkcs8PrivateKeyPem());
            return new TrialIssuer(settings.Issuer, PublicKeys.JwksOf(key), key);
        }
        catch (Exception damaged) when (damaged is CryptographicException or ArgumentException)
        {
            throw new OperatorException($"{file} has no private key of P-256; delete it to get a new one");
        }
    }

    public Task<IReadOnlyList<SecurityKey>?> FindAsync(string? keyId, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<SecurityKey>?>(Current);

    /// <summary>The token check of a real server with the default settings.</summary>
    internal TokenAccess AccessAt(string server) =>
        new([new TrustedIssuer(name, this, new TokenProfile { Scope = ScopeAt(server) }.For(server))], TimeProvider.System);

    /// <summary>A token that is valid for an hour; null without a signing key.</summary>
    internal string? Sign(string user, string server)
    {
        if (signingKey is null)
        {
            return null;
        }

        SecurityTokenDescriptor token = new()
        {
            Issuer = name,
            Audience = server,
            Claims = new Dictionary<string, object> { ["sub"] = user, ["scope"] = ScopeAt(server) },
            SigningCredentials = new(new ECDsaSecurityKey(signingKey), SecurityAlgorithms.EcdsaSha256),
            IssuedAt = TimeProvider.System.GetUtcNow().UtcDateTime,
        };
        token.Expires = token.IssuedAt + TimeSpan.FromHours(1);
        lock (_signing)
        {
            return new JsonWebTokenHandler().CreateToken(token);
        }
    }

    public void Dispose() => signingKey?.Dispose();

    private static string ScopeAt(string server) => server == TrialServers.VaultName ? LoginToken.VaultScope : LoginToken.NodeScope;
}
