using System.Collections.Immutable;

namespace Custodian.Server.Data.Sqlite;

/// <summary>Finds the tables of a schema by making them in memory. So a move forgets no table and no column that a migration adds.</summary>
internal static class SqliteTables
{
    /// <summary>The tables in the order in which they are made. So each comes after those that it refers to.</summary>
    internal static ImmutableArray<TableShape> Of(ImmutableArray<Migration> migrations)
    {
        using var model = SqliteFile.Open(":memory:");
        foreach (Migration step in migrations)
        {
            model.Execute(step.Script);
        }

        List<string> names = model.ReadAll("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY rowid", found => found.Text(0));
        return [.. names.Select(name => Describe(model, name))];
    }

    private static TableShape Describe(SqliteFile model, string table)
    {
        List<(string Name, ColumnType Type, bool IsKey)> columns = model.ReadAll(
            "SELECT name, type, pk FROM pragma_table_info(?1) ORDER BY cid",
            found => (found.Text(0), TypeOf(found.Text(1)), found.Number(2) != 0),
            table
        );
        string? key = columns.FindAll(column => column.IsKey) is [{ Type: ColumnType.Number } only] ? only.Name : null;
        return new TableShape(table, [.. columns.Select(column => (column.Name, column.Type))], key);
    }

    private static ColumnType TypeOf(string declared) =>
        declared switch
        {
            "INTEGER" => ColumnType.Number,
            "TEXT" => ColumnType.Text,
            "BLOB" => ColumnType.Blob,
            _ => throw new ArgumentException($"no parameter has the type {declared}", nameof(declared)),
        };
}
