using System.Collections.Frozen;
using System.Collections.Immutable;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Server.Tokens;

/// <summary>An issuer whose tokens this server takes.</summary>
/// <param name="Name">The exact <c>iss</c>.</param>
/// <param name="Tokens">The form of its tokens for this server.</param>
internal sealed record TrustedIssuer(string Name, IIssuerKeys Keys, TokenProfile Tokens)
{
    /// <summary>The terms of its bound logins at this server; null if it has access tokens only.</summary>
    internal LoginProfile? Logins { get; init; }
}

/// <summary>
/// Checks bearer tokens (protocol.md section 12): first the form with <see cref="TokenForm"/>, then signature and issuer, and then
/// everything else with <see cref="TokenRules"/>. In a bound login (login.md) the issuer has signed the ID token. That goes the same way,
/// and then <see cref="LoginRules"/> checks the rest.
/// </summary>
internal sealed class TokenAccess(ImmutableArray<TrustedIssuer> issuers, TimeProvider time) : IDisposable
{
    private const int LongestSignedByIssuer = LoginToken.LongestIdToken;
    private const int Remembered = 4096;
    private const string Bearer = "Bearer ";

    // Refusals of tokens that no issuer is known to have signed. Their senders learn nothing of the rules; the operator does.
    private static readonly AccessDecision NoToken = Rejected("the call has no token, or one that cannot be read");
    private static readonly AccessDecision NotSigned = Rejected("no key of its issuer has signed it");

    /// <summary>The issuer's provider has not said yet whether the token's key is its own.</summary>
    private static readonly AccessDecision Busy = new(null, Overload.Refusal);

    // Refusals of tokens that their issuer has signed, but in the form that this server does not take of it.
    private static readonly AccessDecision NoLogins = OtherForm("that of an access token: this server has no client_ids for the issuer");
    private static readonly AccessDecision NotBound = OtherForm($"{LoginToken.Type}: this server takes this token in a bound login only");

    private static readonly JsonWebTokenHandler Handler = new();

    private readonly FrozenDictionary<string, TrustedIssuer> _byName = issuers.ToFrozenDictionary(i => i.Name, StringComparer.Ordinal);
    private readonly VerifiedTokens _verified = new(Remembered);

    internal ImmutableArray<TrustedIssuer> Issuers { get; } = issuers;

    internal async ValueTask<AccessDecision> CheckAsync(HttpContext context)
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

        LoginReading? login = LoginToken.Read(text);
        ContinuedToken? wrapper = ContinuedToken.Read(text);
        if (Read(login?.IdToken ?? wrapper?.AccessToken ?? text) is not { } token)
        {
            return NoToken;
        }

        // The name is not verified yet. It only selects whose keys must verify it.
        if (token.Issuer is not { } name || !_byName.TryGetValue(name, out TrustedIssuer? issuer))
        {
            return Rejected($"the setting 'issuers' does not name its issuer {SafeText.Quote(token.Issuer)}");
        }

        if (await issuer.Keys.FindAsync(token.Kid, context.RequestAborted) is not { } keys)
        {
            return Busy;
        }

        return !await IsSignedAsync(token, issuer, keys) ? NotSigned
            : login is null ? JudgeAccessToken(wrapper, token, issuer, keys, digest)
            : JudgeLogin(login, token, issuer, keys, digest);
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
                [
                    .. issuers.Select(i => new TrustedIssuer(i.Issuer, KeysOf(i, logs, time), i.Tokens.For(server))
                    {
                        Logins = i.Logins is { } logins ? logins with { Server = server } : null,
                    }),
                ],
                time
            );
        });
        services.AddSingleton<AccessCheck>(provider => provider.GetRequiredService<TokenAccess>().CheckAsync);
    }

    private static IIssuerKeys KeysOf(IssuerSettings issuer, ILoggerFactory logs, TimeProvider time) =>
        issuer.JwksFile is { } path
            ? new JwksFile(issuer.Issuer, path, logs.CreateLogger<JwksFile>())
            : new ProviderKeys(issuer, time, logs.CreateLogger<ProviderKeys>());

    private static AccessDecision Rejected(string note) => new(null, new Refusal(RefusalReason.TokenRejected) { Note = note });

    private static AccessDecision OtherForm(string type) =>
        new(null, new Refusal(RefusalReason.TokenRejected, new FieldFault("typ", type)));

    /// <summary>The call's token; null if it has none, or one that is too long.</summary>
    internal static string? BearerOf(HttpContext context) =>
        context.Request.Headers.Authorization is [{ } header]
        && header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase)
        && header.Length <= Bearer.Length + LoginToken.Longest
            ? header[Bearer.Length..].Trim()
            : null;

    /// <summary>Reads a token, whose signature is not checked yet. Null if it is not of strict form.</summary>
    private static JsonWebToken? Read(string token)
    {
        try
        {
            return token.Length <= LongestSignedByIssuer && TokenForm.IsStrict(token) ? Handler.ReadJsonWebToken(token) : null;
        }
        catch (Exception malformed)
            when (malformed is ArgumentException or SecurityTokenException or FormatException or InvalidOperationException)
        {
            return null;
        }
    }

    private static async Task<bool> IsSignedAsync(JsonWebToken token, TrustedIssuer issuer, IReadOnlyList<SecurityKey> keys)
    {
        // The rules judge audience and times afterwards: a refusal may name them only if the signature is good.
        var signature = new TokenValidationParameters
        {
            ValidIssuer = issuer.Name,
            IssuerSigningKeys = keys,
            ValidAlgorithms = TokenRules.Algorithms,
            RequireSignedTokens = true,
            ValidateAudience = false,
            ValidateLifetime = false,
        };
        return (await Handler.ValidateTokenAsync(token, signature)).IsValid;
    }

    private AccessDecision JudgeAccessToken(
        ContinuedToken? wrapper,
        JsonWebToken token,
        TrustedIssuer issuer,
        IReadOnlyList<SecurityKey> keys,
        TokenDigest digest
    )
    {
        // A token for a listed client is a bare ID token, which every server has seen. It must not pass even if it has a scope, and the
        // client is named like this server.
        if (issuer.Logins is { } logins && (!logins.TakesAccessTokens || token.Audiences.Any(logins.ClientIds.Contains)))
        {
            return NotBound;
        }

        Caller? named = wrapper is null ? null : new Caller(wrapper.Issuer, wrapper.Subject);
        AccessDecision decision = TokenRules.Judge(token, issuer.Tokens, time.GetUtcNow(), named);
        if (decision.Caller is not null && TokenRules.TimesOf(token) is { } times)
        {
            TimeSpan life = issuer.Tokens.LongestLife;
            _verified.Add(digest, new VerifiedToken(issuer, keys, now => TokenRules.FaultOf(times, life, now) is null, decision));
        }

        return decision;
    }

    private AccessDecision JudgeLogin(
        LoginReading login,
        JsonWebToken idToken,
        TrustedIssuer issuer,
        IReadOnlyList<SecurityKey> keys,
        TokenDigest digest
    )
    {
        if (issuer.Logins is not { } logins)
        {
            return NoLogins;
        }

        AccessDecision decision = LoginRules.Judge(login, idToken, logins, issuer.Tokens, time.GetUtcNow());
        if (decision.Caller is not null && login.Token is { } token && LoginRules.TimesOf(token.Claims, idToken) is { } times)
        {
            _verified.Add(digest, new VerifiedToken(issuer, keys, now => LoginRules.RefusalOf(times, logins.Life, now) is null, decision));
        }

        return decision;
    }
}
