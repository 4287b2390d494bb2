using System.Collections.Frozen;
using System.Collections.Immutable;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Hosting.Tokens;

/// <summary>An issuer whose tokens this server takes.</summary>
/// <param name="Name">The exact <c>iss</c>.</param>
/// <param name="Tokens">The form of its tokens for this server.</param>
internal sealed record TrustedIssuer(string Name, IIssuerKeys Keys, TokenProfile Tokens);

/// <summary>
/// Checks bearer tokens (protocol.md section 12): first the form with <see cref="TokenForm"/>, then signature and issuer, and then
/// everything else with <see cref="TokenRules"/>.
/// </summary>
internal sealed class TokenAccess(ImmutableArray<TrustedIssuer> issuers, TimeProvider time) : IAccessCheck, IDisposable
{
    private const int LongestToken = 16 * 1024;
    private const int Remembered = 4096;
    private const string Bearer = "Bearer ";

    // Refusals of tokens that no issuer is known to have signed. Their senders learn nothing of the rules; the operator does.
    private static readonly AccessDecision NoToken = Rejected("the call has no token, or one that cannot be read");
    private static readonly AccessDecision OtherIssuer = Rejected("the setting 'issuers' does not name its issuer");
    private static readonly AccessDecision NotSigned = Rejected("no key of its issuer has signed it");

    /// <summary>The issuer's provider has not said yet whether the token's key is its own.</summary>
    private static readonly AccessDecision Busy = new(null, Overload.Refusal);

    private static readonly JsonWebTokenHandler Handler = new();

    private readonly FrozenDictionary<string, TrustedIssuer> _byName = issuers.ToFrozenDictionary(i => i.Name, StringComparer.Ordinal);
    private readonly VerifiedTokens _verified = new(Remembered);

    internal ImmutableArray<TrustedIssuer> Issuers { get; } = issuers;

    public async ValueTask<AccessDecision> CheckAsync(HttpContext context)
    {
        if (BearerOf(context) is not { } text)
        {
            return NoToken;
        }

        TokenDigest digest = TokenDigest.Of(text);
        if (_verified.Find(digest, time.GetUtcNow()) is { } known && known.Keys == known.Issuer.Keys.Current)
        {
            return known.Decision;
        }

        if (Read(text) is not { } token)
        {
            return NoToken;
        }

        // The name is not verified yet. It only selects whose keys must verify it.
        if (token.Issuer is not { } name || !_byName.TryGetValue(name, out TrustedIssuer? issuer))
        {
            return OtherIssuer;
        }

        return await issuer.Keys.FindAsync(token.Kid, context.RequestAborted) is { } keys
            ? await VerifyAsync(token, issuer, keys, digest)
            : Busy;
    }

    /// <summary>Ends what asks the providers.</summary>
    public void Dispose()
    {
        foreach (IDisposable keys in Issuers.Select(i => i.Keys).OfType<IDisposable>())
        {
            keys.Dispose();
        }
    }

    /// <summary>Registers this check.</summary>
    /// <param name="server">The name of this server, which is in the audience of its tokens.</param>
    internal static void Add(IServiceCollection services, ImmutableArray<IssuerSettings> issuers, string server, TimeProvider time)
    {
        services.AddSingleton(provider =>
        {
            ILoggerFactory logs = provider.GetRequiredService<ILoggerFactory>();
            return new TokenAccess(
                [.. issuers.Select(i => new TrustedIssuer(i.Issuer, KeysOf(i, logs, time), i.Tokens.For(server)))],
                time
            );
        });
        services.AddSingleton<IAccessCheck>(provider => provider.GetRequiredService<TokenAccess>());
    }

    private static IIssuerKeys KeysOf(IssuerSettings issuer, ILoggerFactory logs, TimeProvider time) =>
        issuer.JwksFile is { } path
            ? new JwksFile(issuer.Issuer, path, logs.CreateLogger<JwksFile>())
            : new ProviderKeys(issuer, time, logs.CreateLogger<ProviderKeys>());

    private static AccessDecision Rejected(string note) => new(null, new Refusal(RefusalReason.TokenRejected) { Note = note });

    private static string? BearerOf(HttpContext context) =>
        context.Request.Headers.Authorization is [{ } header]
        && header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase)
        && header.Length <= LongestToken
            ? header[Bearer.Length..].Trim()
            : null;

    /// <summary>Reads a token, whose signature is not checked yet. Null if it is not of strict form.</summary>
    private static JsonWebToken? Read(string token)
    {
        try
        {
            return TokenForm.IsStrict(token) ? Handler.ReadJsonWebToken(token) : null;
        }
        catch (Exception malformed)
            when (malformed is ArgumentException or SecurityTokenException or FormatException or InvalidOperationException)
        {
            return null;
        }
    }

    private async Task<AccessDecision> VerifyAsync(
        JsonWebToken token,
        TrustedIssuer issuer,
        IReadOnlyList<SecurityKey> keys,
        TokenDigest digest
    )
    {
        // TokenRules judges audience and times afterwards: a refusal may name them only if the signature is good.
        var signature = new TokenValidationParameters
        {
            ValidIssuer = issuer.Name,
            IssuerSigningKeys = keys,
            ValidAlgorithms = TokenRules.Algorithms,
            RequireSignedTokens = true,
            ValidateAudience = false,
            ValidateLifetime = false,
        };
        if (!(await Handler.ValidateTokenAsync(token, signature)).IsValid)
        {
            return NotSigned;
        }

        AccessDecision decision = TokenRules.Judge(token, issuer.Tokens, time.GetUtcNow());
        if (decision.Caller is not null && TokenRules.TimesOf(token) is { } times)
        {
            _verified.Add(digest, new VerifiedToken(issuer, keys, times, decision));
        }

        return decision;
    }
}
