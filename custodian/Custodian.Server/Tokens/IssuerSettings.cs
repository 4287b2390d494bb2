using System.Collections.Immutable;
using Custodian.Server.Settings;

namespace Custodian.Server.Tokens;

/// <summary>
/// An identity provider whose tokens the node takes: keys from a JWKS file, or from OpenID discovery at the issuer's address.
/// </summary>
/// <param name="Issuer">The exact <c>iss</c>.</param>
/// <param name="JwksFile">A JWKS file, read again when it changes; null means discovery.</param>
/// <param name="CaFile">Certificates (PEM) to trust for discovery instead of the system's.</param>
internal sealed record IssuerSettings(string Issuer, string? JwksFile, string? CaFile)
{
    /// <summary>The rules for its tokens.</summary>
    internal TokenProfile Tokens { get; init; } = new();

    /// <summary>The rules for its bound logins; null if it has access tokens only.</summary>
    internal LoginProfile? Logins { get; init; }

    /// <summary>The issuer whose accounts it continues; null if it has accounts of its own.</summary>
    internal FormerIssuer? Continues => Tokens.Continues;

    /// <summary>The issuer in the names of its users' accounts.</summary>
    internal string AccountIssuer => Continues?.Issuer ?? Issuer;

    /// <summary>How long the provider may take for a document. Default 5 s.</summary>
    internal TimeSpan DocumentWait { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Why the keys cannot be read from the file now; null if they can, or come from discovery.</summary>
    /// <remarks>A running node goes on with the last good keys. It does not start without any.</remarks>
    internal string? FindJwksProblem()
    {
        try
        {
            if (JwksFile is not null)
            {
                Jwks.Parse(File.ReadAllText(JwksFile));
            }

            return null;
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return $"there is no file {JwksFile}";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or InvalidDataException or ArgumentException)
        {
            return $"{JwksFile} cannot be used as a JWKS: {error.Message}";
        }
    }

    /// <summary>Reads <c>issuers</c>; each must have keys that can be had.</summary>
    /// <param name="scope">The scope of this kind of server. A setting can change it for access tokens.</param>
    /// <setting name="issuers:N:issuer">The exact <c>iss</c> of the provider's tokens. It is a part of every account's name.</setting>
    /// <setting name="issuers:N:jwks_file" default="OpenID discovery">A file with the provider's keys. The server reads it again when it
    /// changes.</setting>
    /// <setting name="issuers:N:ca_file" default="the system's authorities">Certificates to trust for discovery.</setting>
    internal static ImmutableArray<IssuerSettings> ReadAll(SettingsReader settings, string scope = TokenProfile.CustodyScope)
    {
        var issuers = ImmutableArray.CreateBuilder<IssuerSettings>();
        IReadOnlyList<string> items = settings.Items("issuers");
        foreach (string item in items)
        {
            string issuer = settings.Required($"{item}:issuer", "the exact 'iss' of the tokens");
            var read = new IssuerSettings(issuer, settings.OptionalPath($"{item}:jwks_file"), settings.OptionalFile($"{item}:ca_file"))
            {
                Tokens = TokenProfile.Read(settings, item, scope),
                Logins = LoginProfile.Read(settings, item, scope),
            };
            if (read.JwksFile is null && issuer.Length > 0 && !IsDiscoverable(issuer))
            {
                settings.Mistake(
                    $"{item}:issuer",
                    $"is '{issuer}'; without a 'jwks_file' it must be an https address (http only on loopback)"
                );
            }

            if (settings.ReadsFile($"{item}:jwks_file") && read.FindJwksProblem() is { } problem)
            {
                settings.Mistake($"{item}:jwks_file", problem);
            }

            issuers.Add(read);
        }

        if (issuers.Count == 0 && !settings.LacksDeployment)
        {
            settings.Mistake("issuers", "is empty; a list of {issuer, jwks_file} or {issuer} with OpenID discovery");
        }

        foreach (IGrouping<string, IssuerSettings> twice in issuers.GroupBy(i => i.Issuer).Where(g => g.Count() > 1))
        {
            settings.Mistake("issuers", $"'{twice.Key}' is named twice");
        }

        foreach ((string item, IssuerSettings issuer) in items.Zip(issuers))
        {
            string? furtherBack = issuers.FirstOrDefault(other => other.Issuer == issuer.Continues?.Issuer)?.Continues?.Issuer;
            if (Continuation.ChainProblem(issuer, furtherBack) is { } problem)
            {
                settings.Mistake($"{item}:continues:issuer", problem);
            }
        }

        return issuers.ToImmutable();
    }

    private static bool IsDiscoverable(string issuer) =>
        Uri.TryCreate(issuer, UriKind.Absolute, out Uri? uri)
        && (uri.Scheme == Uri.UriSchemeHttps || (uri.Scheme == Uri.UriSchemeHttp && uri.IsLoopback));
}
