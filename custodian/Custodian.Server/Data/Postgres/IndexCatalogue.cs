using System.Text.RegularExpressions;

namespace Custodian.Server.Data.Postgres;

/// <summary>Lists the indexes and constraints that scripts make, and those that a schema has. <c>pg_restore</c> makes them last.</summary>
internal static partial class IndexCatalogue
{
    /// <summary>The <see cref="IndexShape.Definition"/> of each one that works. A failed build leaves an invalid index.</summary>
    internal const string Present = """
        WITH own AS (SELECT oid, relname FROM pg_class WHERE relnamespace = to_regnamespace(current_setting('search_path')))
        SELECT format('%s %s (%s)', CASE WHEN indisunique AND indimmediate AND indpred IS NULL THEN 'unique' ELSE 'index' END, relname,
          (SELECT string_agg(btrim(pg_get_indexdef(indexrelid, n, false), '"'), ', ' ORDER BY n) FROM generate_series(1, indnkeyatts) n))
        FROM pg_index JOIN own ON own.oid = indrelid WHERE indisvalid
        UNION ALL
        SELECT format('%s %s (%s)', CASE contype WHEN 'f' THEN 'references' ELSE 'check' END, relname, attname)
        FROM pg_constraint JOIN own ON own.oid = conrelid JOIN pg_attribute ON attrelid = conrelid AND conkey = ARRAY[attnum]
        WHERE contype IN ('f', 'c')
        """;

    /// <summary>Reads only the forms that our scripts use. A test compares its result with a new database.</summary>
    internal static IEnumerable<IndexShape> MadeBy(string script) =>
        Table().Matches(script).SelectMany(ConstraintsOf).Concat(Index().Matches(script).Select(IndexOf));

    private static IndexShape IndexOf(Match index) =>
        new(
            index.Groups["name"].Value,
            index.Groups["unique"].Success ? "unique" : "index",
            index.Groups["table"].Value,
            index.Groups["columns"].Value
        );

    private static IEnumerable<IndexShape> ConstraintsOf(Match table) =>
        from line in table.Groups["lines"].Value.Split('\n', StringSplitOptions.TrimEntries)
        from constraint in Constraint().Matches(line)
        let columns = constraint.Groups["columns"] is { Success: true } listed ? listed.Value : line.Split(' ')[0]
        select ConstraintOf(constraint.Groups["word"].Value, table.Groups["table"].Value, columns);

    private static IndexShape ConstraintOf(string word, string table, string columns) =>
        word switch
        {
            "PRIMARY KEY" => new($"{table}_pkey", "unique", table, columns),
            "UNIQUE" => new($"{table}_{columns}_key", "unique", table, columns),
            "REFERENCES" => new($"{table}_{columns}_fkey", "references", table, columns),
            _ => new($"{table}_{columns}_check", "check", table, columns),
        };

    [GeneratedRegex(@"CREATE TABLE (?<table>\w+) \((?<lines>[^;]*);")]
    private static partial Regex Table();

    [GeneratedRegex(@"(?<word>PRIMARY KEY|UNIQUE)( \((?<columns>[^)]*)\))?|(?<word>REFERENCES|CHECK)")]
    private static partial Regex Constraint();

    [GeneratedRegex(@"CREATE (?<unique>UNIQUE )?INDEX (?<name>\w+) ON (?<table>\w+) \((?<columns>[^)]*)\)")]
    private static partial Regex Index();
}
