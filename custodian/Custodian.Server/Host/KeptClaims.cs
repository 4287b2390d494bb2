using System.Collections.Immutable;
using Custodian.Server.Data;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>Keeps a server's <see cref="SubjectClaims"/>: in a table if replicas share the database, else in a file beside it.</summary>
internal static class KeptClaims
{
    /// <summary>Where the claims are, for messages.</summary>
    internal static string PlaceOf(DatabaseOptions database) =>
        database.IsShared ? $"the table subject_claims of {database.Name}" : SubjectClaims.PathIn(FolderOf(database));

    /// <summary>The claim of each issuer. Null if the server has kept none.</summary>
    /// <exception cref="OperatorException">The file is damaged.</exception>
    /// <exception cref="StorageException">The table cannot be read.</exception>
    internal static ImmutableSortedDictionary<string, string>? Read(DatabaseOptions database) =>
        !database.IsShared ? SubjectClaims.Read(PlaceOf(database))
        : database.Read(SubjectClaimTable.Read) is { IsEmpty: false } claims ? claims
        : null;

    /// <summary>For <c>status</c> and <c>doctor</c>: the issuers that are missing, or why the next start would refuse these.</summary>
    internal static IReadOnlyList<string> FindProblems(DatabaseOptions database, ImmutableArray<IssuerSettings> issuers)
    {
        try
        {
            string place = PlaceOf(database);
            return database.Exists() && Read(database) is { } known
                ?
                [
                    .. SubjectClaims
                        .Missing(SubjectClaims.Merge(known, issuers, place), issuers)
                        .Select(former => $"{former} {SubjectClaims.IsMissing} {place}"),
                ]
                : [];
        }
        catch (OperatorException refused)
        {
            return [$"the next start would fail: {refused.Message}"];
        }
        catch (Exception unread) when (unread is StorageException or IOException or UnauthorizedAccessException)
        {
            // The command's own look at the database says why.
            return [];
        }
    }

    /// <summary>Writes the claims of a server that has none yet.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="StorageException">The table cannot be written.</exception>
    internal static void Write(DatabaseOptions database, ImmutableSortedDictionary<string, string> claims)
    {
        if (!database.IsShared)
        {
            SubjectClaims.Write(PlaceOf(database), claims);
            return;
        }

        using Sql sql = database.OpenWriter();
        sql.InTransaction(() => SubjectClaimTable.Add(sql, claims));
    }

    /// <inheritdoc cref="SubjectClaims.Keep"/>
    /// <exception cref="StorageException">The table cannot be read or written.</exception>
    internal static void Keep(DatabaseOptions database, ImmutableArray<IssuerSettings> issuers, ILogger logger)
    {
        if (!database.IsShared)
        {
            SubjectClaims.Keep(FolderOf(database), issuers, logger);
            return;
        }

        // One transaction: of two replicas that start with different claims for a new issuer, the second is refused.
        using Sql sql = database.OpenWriter();
        ImmutableSortedDictionary<string, string> all = sql.InTransaction(() =>
        {
            ImmutableSortedDictionary<string, string> merged = SubjectClaims.Merge(SubjectClaimTable.Read(sql), issuers, PlaceOf(database));
            SubjectClaimTable.Add(sql, merged);
            return merged;
        });
        SubjectClaims.WarnOfFormer(all, issuers, PlaceOf(database), logger);
    }

    private static string FolderOf(DatabaseOptions database) => Path.GetDirectoryName(database.Path)!;
}
