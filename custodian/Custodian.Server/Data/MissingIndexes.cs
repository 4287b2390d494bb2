namespace Custodian.Server.Data;

/// <summary>The words for a shared database that lacks indexes or constraints.</summary>
internal static class MissingIndexes
{
    internal const string Beginning = "the database lacks these indexes and constraints";

    /// <summary>Another restore would lose the newer rows, but only it brings back the rows that the first one left out.</summary>
    internal const string Advice =
        "an interrupted pg_restore leaves them out; if a server has used this database since, add them with 'pg_restore --section=post-data' "
        + "from a dump of the same schema, and ignore its errors about those that exist; otherwise restore the whole dump into an empty database";

    /// <summary>Null if none is missing.</summary>
    internal static string? Describe(IReadOnlyList<IndexShape> missing) =>
        missing.Count == 0 ? null : $"{Beginning}: {string.Join(", ", missing.Select(one => one.Name))}";
}
