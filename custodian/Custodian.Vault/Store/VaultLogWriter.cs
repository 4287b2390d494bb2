using System.Security.Cryptography;
using Custodian.Protocol.Log;
using Custodian.Server.Log;

namespace Custodian.Vault.Service.Store;

/// <summary>The subject of a log entry.</summary>
/// <param name="Event">The kind of the event.</param>
/// <param name="Signed">The hash of the signed object that the event is about; null if the vault itself acted.</param>
internal sealed record LoggedEvent(VaultEvent Event, ObjectHash? Signed)
{
    /// <summary>The row of the other side of a grant; empty if there is none.</summary>
    internal byte[] Other { get; init; } = [];

    internal AttributeId? Attribute { get; init; }

    internal uint Version { get; init; }
}

/// <summary>Appends entries to the log. An entry is written in the same transaction as the event that it reports.</summary>
/// <remarks>It remembers where the log and each chain end, so that further entries need no reads. Use one at a time.</remarks>
internal sealed class VaultLogWriter(Sql sql, VaultId vault, long nowMs)
{
    private const string FindChainEnd = "SELECT id, entry FROM log WHERE account = ?1 ORDER BY id DESC LIMIT 1";

    private static readonly string FindNextKey = $"SELECT {RowKeys.Next("log")}";

    private readonly Dictionary<long, (long Id, byte[] Leaf)> _chainEnds = [];
    private long? _lastKey;

    /// <summary>Appends an entry to an account's chain.</summary>
    /// <param name="login">The access token's digest; empty if the vault itself acted.</param>
    /// <returns>The key of the entry.</returns>
    internal long Append(byte[] row, LoggedEvent about, ReadOnlyMemory<byte> login)
    {
        (long previous, byte[] leaf) = Newest(row);
        return Insert(
            new VaultLogEntry(
                vault,
                nowMs,
                about.Event,
                row,
                about.Other,
                about.Attribute,
                about.Version,
                about.Signed?.ToArray() ?? [],
                login,
                (ulong)previous,
                leaf,
                RandomNumberGenerator.GetBytes(VaultLogEntry.RandomSize)
            )
        );
    }

    /// <summary>
    /// Appends the entry that begins an epoch. Its time is later than that of every earlier epoch, even if the clock was set back.
    /// </summary>
    internal long Continue(long lastEpoch) =>
        Insert(
            new VaultLogEntry(
                vault,
                Math.Max(nowMs, lastEpoch + 1),
                VaultEvent.LogContinued,
                new byte[AccountRows.Size],
                default,
                Attribute: null,
                Version: 0,
                default,
                default,
                Previous: 0,
                default,
                RandomNumberGenerator.GetBytes(VaultLogEntry.RandomSize)
            )
        );

    private long Insert(VaultLogEntry entry)
    {
        (long id, long account, byte[] bytes) = (
            _lastKey + 1 ?? sql.Number(FindNextKey),
            LogTable.KeyOf(entry.AccountRow.Span),
            entry.Encode()
        );
        sql.Write("INSERT INTO log (id, account, entry) VALUES (?1, ?2, ?3)", id, account, bytes);
        (_lastKey, _chainEnds[account]) = (id, (id, LogTree.Leaf(bytes)));
        return id;
    }

    private (long Id, byte[] Leaf) Newest(byte[] row)
    {
        long account = LogTable.KeyOf(row);
        if (_chainEnds.TryGetValue(account, out (long, byte[]) end))
        {
            return end;
        }

        if (_lastKey is null)
        {
            sql.Expect(FindNextKey);
        }

        using Rows found = sql.Query(FindChainEnd, account);
        return found.Read() ? (found.Number(0), LogTree.Leaf(found.Blob(1))) : (0, []);
    }
}
