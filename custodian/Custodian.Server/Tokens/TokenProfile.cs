using Custodian.Server.Settings;

namespace Custodian.Server.Tokens;

/// <summary>
/// The form of an issuer's access tokens, in which identity providers differ. The defaults are the form of protocol.md section 12.
/// </summary>
internal sealed record TokenProfile
{
    /// <summary>Stands for the server's name in <see cref="Audience"/>.</summary>
    private const string Name = "{node_id}";

    /// <summary>The scope of a node's tokens.</summary>
    internal const string CustodyScope = LoginToken.NodeScope;

    private const int LongestLifeAllowed = 24 * 60 * 60;

    /// <summary>The only <c>aud</c> of a token. It has the server's name in it, so that no two servers take one token.</summary>
    internal string Audience { get; init; } = Name;

    /// <summary>The claim with the token's scopes: <c>scope</c> or <c>scp</c>.</summary>
    internal string ScopeClaim { get; init; } = "scope";

    /// <summary>The scope that lets a token use this service.</summary>
    internal string Scope { get; init; } = CustodyScope;

    /// <summary>The claim that names the user: <c>sub</c> or <c>oid</c>.</summary>
    internal string SubjectClaim { get; init; } = "sub";

    /// <summary>The issuer whose accounts these tokens name; null if they name accounts of their own issuer.</summary>
    internal FormerIssuer? Continues { get; init; }

    /// <summary>The claim of the provider's tokens that has the account's subject.</summary>
    internal string UserClaim => Continues?.SubjectClaim ?? SubjectClaim;

    /// <summary>The longest life of a token, <c>exp - iat</c>.</summary>
    internal TimeSpan LongestLife { get; init; } = TimeSpan.FromHours(1);

    /// <summary>The <c>typ</c> that a token's header must have, such as <c>at+jwt</c> (RFC 9068 section 2.1); null for any.</summary>
    internal string? Type { get; init; }

    /// <summary>The profile with the audience of one server.</summary>
    internal TokenProfile For(string server) => this with { Audience = Audience.Replace(Name, server, StringComparison.Ordinal) };

    /// <summary>Reads what <c>issuers:N</c> says of its tokens.</summary>
    /// <setting name="issuers:N:subject_claim">The claim that names the user. Never change it.</setting>
    /// <setting name="issuers:N:audience">The only <c>aud</c> of an access token: <c>{node_id}</c>, or an absolute URI with that in it. The
    /// server puts its name in.</setting>
    /// <setting name="issuers:N:scope_claim">The claim with the scopes of an access token.</setting>
    /// <setting name="issuers:N:scope">The scope that an access token must have, perhaps among others.</setting>
    /// <setting name="issuers:N:longest_life_s">The longest time from <c>iat</c> to <c>exp</c> of an access token.</setting>
    /// <setting name="issuers:N:typ" default="any">The <c>typ</c> in an access token's header, such as <c>at+jwt</c>.</setting>
    internal static TokenProfile Read(SettingsReader settings, string issuer, string scope)
    {
        var standard = new TokenProfile();
        return new TokenProfile
        {
            Audience = ReadAudience(settings, $"{issuer}:audience"),
            ScopeClaim = settings.Choice($"{issuer}:scope_claim", "scope", "scp"),
            Scope = ReadWord(settings, $"{issuer}:scope") ?? settings.Text($"{issuer}:scope", scope),
            SubjectClaim = settings.Choice($"{issuer}:subject_claim", "sub", "oid"),
            Continues = Continuation.Read(settings, issuer),
            LongestLife = TimeSpan.FromSeconds(
                settings.Number($"{issuer}:longest_life_s", (int)standard.LongestLife.TotalSeconds, 60, LongestLifeAllowed)
            ),
            Type = ReadWord(settings, $"{issuer}:typ"),
        };
    }

    private static string ReadAudience(SettingsReader settings, string setting)
    {
        string audience = settings.Text(setting, Name);
        if (audience != Name && !IsTemplate(audience))
        {
            settings.Mistake(
                setting,
                $"is '{audience}'; {Name}, or an absolute URI with {Name} in it once, such as https://custody.acme.example/{Name}"
            );
        }

        return audience;
    }

    /// <summary>Whether it gives each server a URI of its own that can be a <c>resource</c> (RFC 8707 section 2).</summary>
    private static bool IsTemplate(string audience)
    {
        string[] around = audience.Split(Name);
        return around.Length == 2
            && !audience.Any(char.IsWhiteSpace)
            && !(around[0] + around[1]).AsSpan().ContainsAny('{', '}', '#')
            && Uri.TryCreate(string.Join("node", around), UriKind.Absolute, out Uri? uri)
            && !uri.IsFile;
    }

    private static string? ReadWord(SettingsReader settings, string setting)
    {
        string? word = settings.Optional(setting);
        if (word is not null && word.Any(c => c is <= ' ' or > '~' or '"' or '\\'))
        {
            settings.Mistake(setting, $"is '{word}'; one word of printable ASCII characters");
        }

        return word;
    }
}
