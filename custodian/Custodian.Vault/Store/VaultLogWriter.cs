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
internal sealed class VaultLogWriter(Sql sql, VaultId vault, long nowMs)
{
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

    private long Insert(VaultLogEntry entry) =>
        sql.Write("INSERT INTO log (account, entry) VALUES (?1, ?2)", LogTable.KeyOf(entry.AccountRow.Span), entry.Encode());

    private (long Id, byte[] Leaf) Newest(byte[] row)
    {
        using Rows found = sql.Query("SELECT id, entry FROM log WHERE account = ?1 ORDER BY id DESC LIMIT 1", LogTable.KeyOf(row));
        return found.Read() ? (found.Number(0), LogTree.Leaf(found.Blob(1))) : (0, []);
    }
}
