using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Custodian.Server.Log;

namespace Custodian.Node.Store;

// The audit log, and what its tree keeps.
internal sealed partial class SqliteAccountStore
{
    public NoteKey LogKey =>
        WithSeed("custodian/v1 log key", seed => NoteKey.Create(LogOrigin.KeyName(Node), NoteKeyType.Ed25519, NoteKey.PublicKeyOf(seed))!);

    public NoteSignature SignCheckpoint(string text) =>
        WithSeed("custodian/v1 log key", seed => NoteKey.Sign(LogOrigin.KeyName(Node), seed, text));

    public async IAsyncEnumerable<AuditRow> ReadAuditAsync(
        long from,
        ReadOnlyMemory<byte>? accountRow,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        for (long? next = from; next is { } start; )
        {
            List<AuditRow> page = await ReadFromPoolAsync(
                    reader => SqliteQueries.AuditPage(reader.Connection, _secrets, start, accountRow),
                    cancellationToken
                )
                .ConfigureAwait(false);
            foreach (AuditRow row in page.Where(r => IsOf(r, accountRow)))
            {
                yield return row;
            }

            if (page.Count == 0)
            {
                yield break;
            }

            next = RowKeys.After(page[^1].Id);
        }
    }

    public async IAsyncEnumerable<TreeEntry> ReadTreeEntriesAsync(long from, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (AuditRow row in ReadAuditAsync(from, accountRow: null, cancellationToken).ConfigureAwait(false))
        {
            yield return new TreeEntry(row.Id, row.Bytes, row.IsOwn, row.IsAuthentic, EpochOf(row));
        }
    }

    public Task<long> ReadEpochAsync(long size, CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => LogTables.ReadEpochStart(reader.Connection, _secrets, size)?.Ms ?? 0, cancellationToken);

    public Task<long> ReadNewestEntryAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => reader.Connection.Number("SELECT ifnull(max(id), 0) FROM audit"), cancellationToken);

    public Task<List<byte[]>> ReadEntriesAsync(long from, int count, CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => LogTables.ReadEntries(reader.Connection, from, count), cancellationToken);

    public Task<List<(long Id, byte[] Entry)>> ReadHistoryAsync(
        ReadOnlyMemory<byte> accountRow,
        long before,
        int count,
        CancellationToken cancellationToken
    ) => ReadFromPoolAsync(reader => LogTables.ReadHistory(reader.Connection, _secrets, accountRow, before, count), cancellationToken);

    public Task<IReadOnlyList<byte[]>> ReadLogBlocksAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync<IReadOnlyList<byte[]>>(reader => LogTables.ReadBlocks(reader.Connection, _secrets), cancellationToken);

    public Task<string?> ReadCheckpointAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => LogTables.ReadCheckpoint(reader.Connection), cancellationToken);

    public Task KeepCheckpointAsync(string checkpoint, long first, IReadOnlyList<byte[]> blocks, CancellationToken cancellationToken) =>
        WriteAsync(new TableWrite(connection => LogTables.Write(connection, _secrets, checkpoint, first, blocks)), cancellationToken);

    /// <summary>The epoch that an entry begins, or null.</summary>
    private static long? EpochOf(AuditRow row) => row.Entry is { Event.Kind: AuditKind.LogContinued } start ? start.Ms : null;

    // Rows that do not parse are shown too. They are marked as not authentic.
    private static bool IsOf(AuditRow row, ReadOnlyMemory<byte>? account) =>
        account is not { } wanted || row.Entry is not { } entry || entry.AccountRow.Span.SequenceEqual(wanted.Span);

    /// <summary>Derives a private key from the row key, and zeroes it after its use.</summary>
    private T WithSeed<T>(string purpose, Func<byte[], T> use)
    {
        byte[] seed = Pinned.Bytes(NodeSecrets.KeySize);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, _secrets.RowKey, seed, salt: [], Encoding.ASCII.GetBytes(purpose));
        try
        {
            return use(seed);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(seed);
        }
    }
}
