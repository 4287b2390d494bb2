namespace Custodian.Node.Store;

/// <summary>
/// Writes sealed parts so that SQLite keeps no other copy of them in the file: rows are appended, or overwritten in place with the same
/// length.
/// </summary>
internal static class SlotTable
{
    private static readonly string Append =
        $"INSERT INTO sealed_parts (slot, part) VALUES ({RowKeys.New(("sealed_parts", "slot"), ("free_slots", "slot"))}, ?1) RETURNING slot";

    /// <summary>Stores a sealed part in a free slot of its size, or in a new one.</summary>
    internal static long Fill(Sql sql, ReadOnlySpan<byte> part)
    {
        byte[] padded = SealedSlot.Pad(part);

        // PostgreSQL overwrites nothing in place. During a dump, each search for a free slot would pass all that were taken since it began.
        if (sql.IsShared || FindFree(sql, padded.Length) is not { } slot)
        {
            return sql.Number(Append, padded);
        }

        sql.Write("DELETE FROM free_slots WHERE slot = ?1", slot);
        Overwrite(sql, slot, padded);
        return slot;
    }

    /// <summary>
    /// Overwrites a sealed part in place with the same content under another key. The file keeps nothing of the old part. The write-ahead
    /// log keeps it until it is truncated.
    /// </summary>
    internal static void Replace(Sql sql, long slot, ReadOnlySpan<byte> former, ReadOnlySpan<byte> part)
    {
        byte[] padded = SealedSlot.Pad(part);
        if (padded.Length != SealedSlot.Pad(former).Length)
        {
            throw new InvalidOperationException("a sealed part is exchanged for one of its size only");
        }

        Overwrite(sql, slot, padded);
    }

    /// <summary>Overwrites a slot with zeros and lists it as free.</summary>
    internal static void Erase(Sql sql, long slot, ReadOnlySpan<byte> part) => Clear(sql, slot, SealedSlot.Pad(part).Length);

    /// <summary>As above, for a slot with any content of this size.</summary>
    internal static void Clear(Sql sql, long slot, int size)
    {
        Overwrite(sql, slot, new byte[size]);

        // Somebody may have listed the slot as free while it was in use.
        sql.Write("INSERT INTO free_slots (slot, size) VALUES (?1, ?2) ON CONFLICT (slot) DO UPDATE SET size = ?2", slot, (long)size);
    }

    private static void Overwrite(Sql sql, long slot, byte[] content) =>
        sql.Write("UPDATE sealed_parts SET part = ?2 WHERE slot = ?1", slot, content);

    /// <summary>The slot must also have the content of a free one. Somebody could have listed another record's slot as free.</summary>
    private static long? FindFree(Sql sql, long size)
    {
        using Rows found = sql.Query(
            "SELECT f.slot FROM free_slots f JOIN sealed_parts s ON s.slot = f.slot WHERE f.size = ?1 AND s.part = ?2 LIMIT 1",
            size,
            new byte[size]
        );
        return found.Read() ? found.Number(0) : null;
    }
}
