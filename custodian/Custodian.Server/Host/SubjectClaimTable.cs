using System.Collections.Immutable;
using Custodian.Server.Data;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>The table with the <see cref="SubjectClaims"/> of replicas. Only a shared database has it.</summary>
internal static class SubjectClaimTable
{
    internal static ImmutableSortedDictionary<string, string> Read(Sql sql) =>
        SubjectClaims.None.AddRange(
            sql.ReadAll("SELECT issuer, claim FROM subject_claims", found => KeyValuePair.Create(found.Text(0), found.Text(1)))
        );

    /// <summary>Adds the claims of new issuers. A known issuer keeps its claim.</summary>
    internal static void Add(Sql sql, ImmutableSortedDictionary<string, string> claims)
    {
        foreach ((string issuer, string claim) in claims)
        {
            sql.Run("INSERT INTO subject_claims (issuer, claim) VALUES (?1, ?2) ON CONFLICT (issuer) DO NOTHING", issuer, claim);
        }
    }
}
