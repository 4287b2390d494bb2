namespace Custodian.Node.Store;

/// <summary>A read-only connection and its prepared statements.</summary>
internal sealed class PooledReader(SqliteConnection connection, NodeSecrets secrets, BodyCache cache) : IDisposable
{
    private readonly AccountReader _accounts = new(connection, secrets, cache);
    private readonly Statement _begin = new(connection, "BEGIN");
    private readonly Statement _end = new(connection, "ROLLBACK");

    internal SqliteConnection Connection => connection;

    /// <summary>Loads an account. All its rows are from one moment.</summary>
    internal LoadedAccount Load(byte[] row)
    {
        _begin.Run();
        try
        {
            return _accounts.Load(row);
        }
        finally
        {
            _end.Run();
        }
    }

    public void Dispose()
    {
        _accounts.Dispose();
        _begin.Dispose();
        _end.Dispose();
        connection.Dispose();
    }
}
