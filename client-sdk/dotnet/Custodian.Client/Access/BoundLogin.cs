using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;

namespace Custodian.Client.Access;

/// <summary>A bound login as the device stores it: one line with the time, the key, the salt and the ID token.</summary>
/// <param name="Begun">When the ID token came, by the device's clock.</param>
/// <param name="Secrets">The key and the salt, from <see cref="NewSecrets"/>.</param>
/// <param name="IdToken">The provider's token. Its nonce is made from the secrets.</param>
internal sealed record BoundLogin(DateTimeOffset Begun, string Secrets, string IdToken)
{
    private const string Mark = "custodian-bound-login-1";
    private const int SecretsSize = P256.WordSize + LoginKey.SaltSize;

    /// <summary>Enough to type a secret and finish a change.</summary>
    private const double ReserveSeconds = 300;

    /// <summary>Servers count by other clocks, and may take a login this much longer.</summary>
    private const double LeewaySeconds = 60;

    /// <summary>Entra ID sets <c>iat</c> this far into the past.</summary>
    private const double LongestBackdatingSeconds = 300;

    /// <summary>A random key and salt.</summary>
    internal static string NewSecrets()
    {
        Span<byte> secrets = stackalloc byte[SecretsSize];
        do
        {
            RandomNumberGenerator.Fill(secrets);
        } while (!P256.IsValidScalar(secrets[..P256.WordSize]));

        string text = Base64Url.EncodeToString(secrets);
        CryptographicOperations.ZeroMemory(secrets);
        return text;
    }

    /// <summary>The key, for the caller to dispose.</summary>
    /// <exception cref="FormatException">The text is not from <see cref="NewSecrets"/>.</exception>
    internal static LoginKey KeyOf(string secrets)
    {
        Span<byte> bytes = stackalloc byte[SecretsSize];
        try
        {
            return
                Base64Url.TryDecodeFromChars(secrets, bytes, out int size)
                && size == SecretsSize
                && P256.IsValidScalar(bytes[..P256.WordSize])
                ? LoginKey.Create(bytes[..P256.WordSize], bytes[P256.WordSize..])
                : throw new FormatException("its key is damaged");
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    /// <summary>Whether a store holds a bound login. Its text has the key, so it must never go to a provider as a refresh token.</summary>
    internal static bool IsOne(string stored) => stored.Contains(Mark, StringComparison.Ordinal);

    /// <summary>Reads the text of a store; null if it is something else.</summary>
    internal static BoundLogin? Parse(string? stored) =>
        stored?.Trim().Split(' ') is [Mark, var begun, var secrets, var token]
        && uint.TryParse(begun, NumberStyles.None, CultureInfo.InvariantCulture, out uint seconds)
            ? new BoundLogin(DateTimeOffset.FromUnixTimeSeconds(seconds), secrets, token)
            : null;

    /// <summary>
    /// Whether the reserve has begun (login.md, "When a login ends"). Servers count from the ID token's <c>iat</c>, so an early one brings
    /// the end forward. A device's clock that is ahead looks the same, and must not use up a new login. Well after the expected end, the
    /// answer is no again: the server may take logins for longer, and says so if not.
    /// </summary>
    /// <param name="life">How long the server is said to take a login.</param>
    /// <param name="now">By the device's clock.</param>
    internal bool IsAboutToEnd(TimeSpan life, DateTimeOffset now)
    {
        double left = (Begun - now + life).TotalSeconds;
        double quarter = life.TotalSeconds / 4;
        double early = (Begun - TokenClaims.Read(IdToken)?.Issued)?.TotalSeconds ?? 0;
        double backdated = Math.Clamp(early, 0, Math.Min(LongestBackdatingSeconds, quarter));
        return left > -LeewaySeconds && left - backdated < Math.Min(ReserveSeconds, quarter);
    }

    /// <summary>The text for a store.</summary>
    internal string ToText() => string.Create(CultureInfo.InvariantCulture, $"{Mark} {Begun.ToUnixTimeSeconds()} {Secrets} {IdToken}");

    /// <summary>Never the key.</summary>
    public override string ToString() => "[login]";
}
