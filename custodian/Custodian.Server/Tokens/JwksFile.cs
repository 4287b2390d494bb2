using Custodian.Server.Files;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Server.Tokens;

/// <summary>An issuer's public keys from a JWKS file. A changed file counts from the next call on, without a restart.</summary>
/// <remarks>
/// If the file is missing or cannot be used, the last good keys stay in use. To withdraw a key, write a file without it; to withdraw the
/// only one, write an empty list.
/// </remarks>
internal sealed class JwksFile(string issuer, string path, ILogger logger) : IIssuerKeys
{
    private readonly ReloadedFromFiles<IReadOnlyList<SecurityKey>> _keys = new(
        [path],
        contents => Parse(issuer, path, contents[0], logger),
        [],
        failure => AccessLog.JwksUnusable(logger, path, failure)
    );

    public IReadOnlyList<SecurityKey> Current => _keys.Read();

    public TimeSpan? Age => null;

    public Task<IReadOnlyList<SecurityKey>?> FindAsync(string? keyId, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<SecurityKey>?>(Current);

    private static IReadOnlyList<SecurityKey> Parse(string issuer, string path, byte[] content, ILogger logger)
    {
        using var text = new StreamReader(new MemoryStream(content));
        IReadOnlyList<SecurityKey> keys = Jwks.Parse(text.ReadToEnd());
        if (keys.Count == 0)
        {
            AccessLog.JwksEmpty(logger, path, issuer);
        }

        return keys;
    }
}
