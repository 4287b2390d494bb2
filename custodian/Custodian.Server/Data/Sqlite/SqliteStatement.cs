using SQLitePCL;

namespace Custodian.Server.Data.Sqlite;

/// <summary>A prepared statement, and the rows of its present run.</summary>
/// <remarks>It uses SQLite's own interface on a connection that the provider has opened. The provider binds by name, allocates a reader for
/// each run, and retries a busy database in its own way. Together this costs more than the calls' decisions.</remarks>
internal sealed class SqliteStatement : Rows
{
    private readonly SqliteFile _file;
    private readonly sqlite3_stmt _statement;

    /// <exception cref="StorageException">The statement is not valid for this database.</exception>
    internal SqliteStatement(SqliteFile file, string text)
    {
        if (text.Contains(';'))
        {
            throw new ArgumentException("several statements, of which SQLite would run only the first", nameof(text));
        }

        _file = file;
        file.Check(raw.sqlite3_prepare_v2(file.Handle, text, out _statement));
    }

    internal bool IsRunning { get; private set; }

    /// <summary>Another statement with the same text, for a run that begins while this one goes on.</summary>
    internal SqliteStatement? Twin { get; set; }

    internal SqliteStatement Start(ReadOnlySpan<object> values)
    {
        for (int i = 0; i < values.Length; i++)
        {
            _file.Check(
                values[i] switch
                {
                    long number => raw.sqlite3_bind_int64(_statement, i + 1, number),
                    byte[] { Length: 0 } => raw.sqlite3_bind_zeroblob(_statement, i + 1, 0),
                    byte[] blob => raw.sqlite3_bind_blob(_statement, i + 1, blob),
                    string text => raw.sqlite3_bind_text(_statement, i + 1, text),
                    _ => throw new ArgumentException("a parameter of a type that no column has", nameof(values)),
                }
            );
        }

        IsRunning = true;
        return this;
    }

    internal override bool Read()
    {
        int result = raw.sqlite3_step(_statement);
        _file.Check(result);
        return result == raw.SQLITE_ROW;
    }

    internal override bool IsNull(int column) => raw.sqlite3_column_type(_statement, column) == raw.SQLITE_NULL;

    internal override long Number(int column)
    {
        Require(column, raw.SQLITE_INTEGER);
        return raw.sqlite3_column_int64(_statement, column);
    }

    internal override byte[] Blob(int column)
    {
        Require(column, raw.SQLITE_BLOB);
        return raw.sqlite3_column_blob(_statement, column).ToArray();
    }

    internal override string Text(int column)
    {
        Require(column, raw.SQLITE_TEXT);
        return raw.sqlite3_column_text(_statement, column).utf8_to_string();
    }

    /// <summary>Ends the run. The statement keeps none of its values, because they may be destroyed later. Errors were thrown before.</summary>
    public override void Dispose()
    {
        _ = raw.sqlite3_reset(_statement);
        _ = raw.sqlite3_clear_bindings(_statement);
        IsRunning = false;
    }

    /// <summary>Frees the statement and its twins.</summary>
    internal void Close()
    {
        _statement.Dispose();
        Twin?.Close();
    }

    private void Require(int column, int type)
    {
        if (raw.sqlite3_column_type(_statement, column) != type)
        {
            throw new InvalidCastException("a column holds a value of another type");
        }
    }
}
