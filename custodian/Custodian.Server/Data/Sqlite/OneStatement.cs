namespace Custodian.Server.Data.Sqlite;

/// <summary>
/// Runs a statement once. Its parameters have the types that <see cref="Statement.Query"/> takes. Prepare a <see cref="Statement"/> if it
/// runs often.
/// </summary>
internal static class OneStatement
{
    /// <summary>Visits the rows one by one. If a damaged row ends this, the rows before it were visited.</summary>
    internal static void ForEach(
        this SqliteConnection connection,
        string sql,
        Action<Statement.Rows> visit,
        params ReadOnlySpan<object> values
    )
    {
        using var statement = new Statement(connection, sql);
        using Statement.Rows found = statement.Query(values);
        while (found.Read())
        {
            visit(found);
        }
    }

    /// <summary>Reads all rows.</summary>
    internal static List<T> ReadAll<T>(
        this SqliteConnection connection,
        string sql,
        Func<Statement.Rows, T> read,
        params ReadOnlySpan<object> values
    )
    {
        List<T> all = [];
        connection.ForEach(sql, found => all.Add(read(found)), values);
        return all;
    }

    /// <summary>Reads the first row. Returns null if there is none.</summary>
    internal static T? ReadFirst<T>(
        this SqliteConnection connection,
        string sql,
        Func<Statement.Rows, T?> read,
        params ReadOnlySpan<object> values
    )
        where T : class
    {
        using var statement = new Statement(connection, sql);
        using Statement.Rows found = statement.Query(values);
        return found.Read() ? read(found) : null;
    }

    /// <summary>Reads the number that a statement returns in its only row.</summary>
    internal static long Number(this SqliteConnection connection, string sql, params ReadOnlySpan<object> values)
    {
        using var statement = new Statement(connection, sql);
        using Statement.Rows found = statement.Query(values);
        found.Read();
        return found.Number(0);
    }

    /// <summary>Whether the statement returns a row.</summary>
    internal static bool Finds(this SqliteConnection connection, string sql, params ReadOnlySpan<object> values)
    {
        using var statement = new Statement(connection, sql);
        using Statement.Rows found = statement.Query(values);
        return found.Read();
    }

    /// <inheritdoc cref="Statement.Run"/>
    internal static void Run(this SqliteConnection connection, string sql, params ReadOnlySpan<object> values)
    {
        using var statement = new Statement(connection, sql);
        statement.Run(values);
    }

    /// <inheritdoc cref="Statement.Write"/>
    internal static long Write(this SqliteConnection connection, string sql, params ReadOnlySpan<object> values)
    {
        using var statement = new Statement(connection, sql);
        return statement.Write(values);
    }
}
