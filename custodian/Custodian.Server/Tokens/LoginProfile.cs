using System.Collections.Immutable;
using Custodian.Server.Settings;

namespace Custodian.Server.Tokens;

/// <summary>The terms on which a server takes an issuer's bound logins (login.md).</summary>
/// <param name="ClientIds">The clients at the provider whose ID tokens count.</param>
/// <param name="Life">How long a login counts, from the <c>iat</c> of its ID token.</param>
/// <param name="Scope">The scope of this kind of server. No setting changes it: it keeps a vault and a node of one name apart.</param>
/// <param name="TakesAccessTokens">Whether the issuer's access tokens count as well.</param>
internal sealed record LoginProfile(ImmutableArray<string> ClientIds, TimeSpan Life, string Scope, bool TakesAccessTokens)
{
    private const int LifeAtNode = 60 * 60;
    private const int LifeAtVault = 12 * 60 * 60;
    private const int ShortestLifeAllowed = 60;
    private const int LongestLifeAllowed = 24 * 60 * 60;

    private static readonly string[] SettingsOfAccessTokens = ["audience", "scope_claim", "scope", "longest_life_s", "typ"];

    /// <summary>The name of this server, which is the <c>aud</c> of its tokens.</summary>
    internal string Server { get; init; } = "";

    /// <summary>Reads what <c>issuers:N</c> says of bound logins. Null if it has no <c>client_ids</c>.</summary>
    /// <setting name="issuers:N:client_ids">The provider's clients whose bound logins count.</setting>
    /// <setting name="issuers:N:login_life_s">How long a bound login counts.</setting>
    /// <setting name="issuers:N:access_tokens">Whether access tokens count, too. Without <c>client_ids</c>, they always count.</setting>
    internal static LoginProfile? Read(SettingsReader settings, string issuer, string scope)
    {
        ImmutableArray<string> clients = [.. settings.Values($"{issuer}:client_ids").Select(setting => ReadClientId(settings, setting))];
        int standard = scope == LoginToken.VaultScope ? LifeAtVault : LifeAtNode;
        int life = settings.Number($"{issuer}:login_life_s", standard, ShortestLifeAllowed, LongestLifeAllowed);
        bool takesAccessTokens = settings.Flag($"{issuer}:access_tokens");
        if (clients.IsEmpty)
        {
            RefuseWithoutClients(settings, issuer, takesAccessTokens);
            return null;
        }

        foreach (string idle in SettingsOfAccessTokens.Where(name => !takesAccessTokens && IsSet(settings, $"{issuer}:{name}")))
        {
            settings.Warn($"{issuer}:{idle}", $"has no effect: it is for access tokens, which count only with {issuer}:access_tokens true");
        }

        return new LoginProfile(clients, TimeSpan.FromSeconds(life), scope, takesAccessTokens);
    }

    private static string ReadClientId(SettingsReader settings, string setting)
    {
        string id = settings.Required(setting, "the client id that the provider gave");
        if (id.Any(c => c is <= ' ' or > '~' or ','))
        {
            settings.Mistake(setting, $"is '{id}'; one client id in printable ASCII characters, and a list for several");
        }

        return id;
    }

    private static void RefuseWithoutClients(SettingsReader settings, string issuer, bool takesAccessTokens)
    {
        if (IsSet(settings, $"{issuer}:login_life_s") || (IsSet(settings, $"{issuer}:access_tokens") && !takesAccessTokens))
        {
            settings.Mistake($"{issuer}:client_ids", "is missing; bound logins need a list of the client ids that the provider gave");
        }
        else if (settings.IsEmpty($"{issuer}:client_ids") && !takesAccessTokens)
        {
            // The removal of the last client must not let access tokens in.
            settings.Mistake($"{issuer}:client_ids", $"is empty; list a client id, or set {issuer}:access_tokens true for those alone");
        }
    }

    private static bool IsSet(SettingsReader settings, string setting) => settings.Optional(setting) is not null;
}
