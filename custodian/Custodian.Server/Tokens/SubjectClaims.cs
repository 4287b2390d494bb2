using System.Collections.Immutable;
using System.Text.Json;
using Custodian.Server.Files;

namespace Custodian.Server.Tokens;

/// <summary>
/// Remembers by which claim each issuer's tokens name their users, from the first start with that issuer on. An account's name follows from
/// this claim. With another one, every user of the issuer would have a new, empty account, and no way to the former one.
/// </summary>
/// <remarks>
/// The file <c>subject-claims.json</c> in the data folder has an object <c>{ issuer: claim }</c>. It is written before the server takes its
/// first call, so that no account is older than its claim's entry. A crash before leaves the former file, and the next start writes it. A
/// backup of the database does not have it: a restored server goes by its configuration, which was restored as well. Replicas
/// keep the claims in their database instead.
/// </remarks>
internal static partial class SubjectClaims
{
    private static readonly JsonSerializerOptions Strict = new() { AllowDuplicateProperties = false, WriteIndented = true };

    internal static ImmutableSortedDictionary<string, string> None { get; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    internal static string PathIn(string dataFolder) => Path.Combine(dataFolder, "subject-claims.json");

    /// <summary>Remembers the claims of new issuers. Warns of the issuers that the server had and has no more.</summary>
    /// <exception cref="OperatorException">An issuer's claim is not the one that its accounts are under, or the file is
    /// damaged.</exception>
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    internal static void Keep(string dataFolder, ImmutableArray<IssuerSettings> issuers, ILogger logger)
    {
        string path = PathIn(dataFolder);
        ImmutableSortedDictionary<string, string>? known = Read(path);
        ImmutableSortedDictionary<string, string> all = Merge(known ?? None, issuers, path);
        WarnOfFormer(all, issuers, path, logger);
        if (known is null || all.Count > known.Count)
        {
            Write(path, all);
        }
    }

    /// <param name="place">Where the claims are kept, for the message.</param>
    internal static void WarnOfFormer(
        ImmutableSortedDictionary<string, string> claims,
        ImmutableArray<IssuerSettings> issuers,
        string place,
        ILogger logger
    )
    {
        foreach (string former in claims.Keys.Except(issuers.Select(i => i.Issuer)))
        {
            LogIssuerLeft(logger, former, place);
        }
    }

    /// <summary>Replaces the file. A crash leaves the former one or the new one.</summary>
    internal static void Write(string path, ImmutableSortedDictionary<string, string> claims) =>
        DurableFile.Replace(path, JsonSerializer.Serialize(claims, Strict));

    /// <summary>
    /// Adds the claims of new issuers to the known ones. An issuer that is no longer configured stays, because its accounts stay too.
    /// </summary>
    /// <exception cref="OperatorException">An issuer's claim was changed.</exception>
    internal static ImmutableSortedDictionary<string, string> Merge(
        ImmutableSortedDictionary<string, string> known,
        ImmutableArray<IssuerSettings> issuers,
        string place
    )
    {
        for (int i = 0; i < issuers.Length; i++)
        {
            (string issuer, string claim) = (issuers[i].Issuer, issuers[i].Tokens.SubjectClaim);
            if (known.TryGetValue(issuer, out string? former) && former != claim)
            {
                throw new OperatorException(
                    $"issuers:{i}:subject_claim is '{claim}', but the accounts of {issuer} at this server are under '{former}': with another "
                        + $"claim no user would find their account again; set it back to '{former}'. Only if no user of this issuer has "
                        + $"an account here yet, take the issuer out of {place} and start again"
                );
            }

            known = known.SetItem(issuer, claim);
        }

        return known;
    }

    /// <summary>The file's content; null if there is no file.</summary>
    internal static ImmutableSortedDictionary<string, string>? Read(string path)
    {
        if (!File.Exists(path))
        {
            return null;
        }

        try
        {
            Dictionary<string, string>? claims = JsonSerializer.Deserialize<Dictionary<string, string>>(File.ReadAllText(path), Strict);
            return claims is null || claims.ContainsValue(null!) ? throw new JsonException("it has a null") : None.AddRange(claims);
        }
        catch (JsonException damaged)
        {
            throw new OperatorException(
                $"{path} is damaged; it should be a JSON object with the subject_claim of each issuer, such as "
                    + "{\"https://login.acme.example\":\"sub\"}; write it again, with the claims that the server had until now",
                inner: damaged
            );
        }
    }

    [LoggerMessage(
        13,
        LogLevel.Warning,
        "{Issuer} is no issuer of this server any more: its users cannot reach their accounts here, also if their login only has a new "
            + "name; if none of them has an account, take it out of {File}"
    )]
    private static partial void LogIssuerLeft(ILogger logger, string issuer, string file);
}
