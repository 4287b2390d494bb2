namespace Custodian.Node.Store;

/// <summary>
/// Keeps in the database which accounts were refused as tampered, so that the operator sees them after the process has ended. It writes
/// apart, because the writer's checks may be what refused the account.
/// </summary>
internal sealed class RefusedAccounts(Database database, TimeProvider time, ILogger logger)
{
    private const int Remembered = 65_536;

    private readonly HashSet<UInt128> _noted = [];
    private readonly Lock _gate = new();
    private Task _last = Task.CompletedTask;

    /// <summary>Records a refusal, once for each account and process. A failure to write is only logged.</summary>
    internal void Note(byte[] row, string what)
    {
        lock (_gate)
        {
            if (_noted.Count < Remembered && _noted.Add(System.Buffers.Binary.BinaryPrimitives.ReadUInt128BigEndian(row)))
            {
                _last = WriteAfterAsync(_last, row, what);
            }
        }
    }

    /// <summary>The recorded accounts, the oldest first.</summary>
    internal static List<RefusedAccount> Read(Sql sql, long limit) =>
        sql.ReadAll(
            "SELECT row, first_ms, what FROM refused_accounts ORDER BY id LIMIT ?1",
            found => new RefusedAccount(found.Blob(0), found.Number(1), found.Text(2)),
            limit
        );

    /// <summary>Waits until all refusals until now are recorded.</summary>
    internal Task WhenWrittenAsync()
    {
        lock (_gate)
        {
            return _last;
        }
    }

    private async Task WriteAfterAsync(Task before, byte[] row, string what)
    {
        await before.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await database.WriteApartAsync(
                sql =>
                    sql.Run(
                        $"""
                        INSERT INTO refused_accounts (id, row, first_ms, what) VALUES ({RowKeys.Next("refused_accounts")}, ?1, ?2, ?3)
                        ON CONFLICT DO NOTHING
                        """,
                        row,
                        time.GetUtcNow().ToUnixTimeMilliseconds(),
                        what
                    ),
                CancellationToken.None
            );
        }
        catch (StorageException failure)
        {
            StoreLog.NoticeLost(logger, failure);
        }
    }
}
