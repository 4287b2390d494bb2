using System.Collections.Immutable;
using System.Text.Json;
using Custodian.Hosting.Tokens;

namespace Custodian.Node.Server;

/// <summary>
/// Remembers by which claim each issuer's tokens name their users, from the first start with that issuer on. An account's name follows from
/// this claim. With another one, every user of the issuer would have a new, empty account, and nobody could recover a key from this node.
/// </summary>
/// <remarks>
/// The file <c>subject-claims.json</c> in the data folder has an object <c>{ issuer: claim }</c>. It is written before the node takes its
/// first call, so that no account is older than its claim's entry. A crash before leaves the former file, and the next start writes it. A
/// backup of the database does not have it: a restored node goes by its configuration, which was restored as well.
/// </remarks>
internal static class SubjectClaims
{
    /// <summary>The file's name in the data folder.</summary>
    internal const string FileName = "subject-claims.json";

    /// <summary>The only claim that there was before this file.</summary>
    private const string First = "sub";

    private static readonly ImmutableSortedDictionary<string, string> None = ImmutableSortedDictionary.Create<string, string>(
        StringComparer.Ordinal
    );

    private static readonly JsonSerializerOptions Strict = new() { AllowDuplicateProperties = false, WriteIndented = true };

    /// <summary>Remembers the claims of new issuers. Returns the issuers that the node had and has no more.</summary>
    /// <exception cref="OperatorException">An issuer's claim is not the one that its accounts are under, or the file cannot be
    /// read.</exception>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static async Task<ImmutableArray<string>> KeepAsync(NodeRuntime runtime, CancellationToken cancellation)
    {
        string path = Path.Combine(runtime.Configuration.DataFolder, FileName);
        ImmutableArray<IssuerSettings> issuers = runtime.Configuration.Issuers;
        ImmutableSortedDictionary<string, string>? known = Read(path);
        if (known is null && issuers.Any(i => i.Tokens.SubjectClaim != First) && await HoldsOlderAccountsAsync(runtime.Store, cancellation))
        {
            throw new OperatorException(
                $"{path} is missing, and the database has accounts of a version that named all users by '{First}'; start the node once with the "
                    + $"issuers that it had, each with subject_claim '{First}'; then add new issuers with a claim of their own"
            );
        }

        ImmutableSortedDictionary<string, string> all = Merge(known ?? None, issuers, path);
        if (known is null || all.Count > known.Count)
        {
            DurableFile.Replace(path, JsonSerializer.Serialize(all, Strict));
        }

        return [.. all.Keys.Except(issuers.Select(i => i.Issuer))];
    }

    /// <summary>
    /// Adds the claims of new issuers to the known ones. An issuer that is no longer configured stays, because its accounts stay too.
    /// </summary>
    /// <exception cref="OperatorException">An issuer's claim was changed.</exception>
    internal static ImmutableSortedDictionary<string, string> Merge(
        ImmutableSortedDictionary<string, string> known,
        ImmutableArray<IssuerSettings> issuers,
        string path
    )
    {
        for (int i = 0; i < issuers.Length; i++)
        {
            (string issuer, string claim) = (issuers[i].Issuer, issuers[i].Tokens.SubjectClaim);
            if (known.TryGetValue(issuer, out string? former) && former != claim)
            {
                throw new OperatorException(
                    $"issuers:{i}:subject_claim is '{claim}', but the accounts of {issuer} at this node are under '{former}': with another "
                        + $"claim no user would find their records again; set it back to '{former}'. Only if no user of this issuer has "
                        + $"enrolled here yet, take the issuer out of {path} and start again"
                );
            }

            known = known.SetItem(issuer, claim);
        }

        return known;
    }

    /// <summary>A copy that was restored has no such file beside it, whatever its claims are.</summary>
    private static async Task<bool> HoldsOlderAccountsAsync(INodeStore store, CancellationToken cancellation) =>
        await store.ReadStatusAsync(cancellation) is { Accounts: > 0, Restoration: null };

    /// <summary>The file's content; null if there is no file.</summary>
    private static ImmutableSortedDictionary<string, string>? Read(string path)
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
                    + "{\"https://login.acme.example\":\"sub\"}; write it again, with the claims that the node had until now",
                inner: damaged
            );
        }
    }
}
