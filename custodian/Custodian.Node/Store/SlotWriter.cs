namespace Custodian.Node.Store;

/// <summary>
/// Writes sealed parts so that SQLite keeps no other copy of them in the file: rows are appended, or overwritten in place with the same
/// length. Use one thread at a time.
/// </summary>
internal sealed class SlotWriter(SqliteConnection connection) : IDisposable
{
    private readonly Statement _append = new(connection, "INSERT INTO sealed_parts (part) VALUES (?1)");
    private readonly Statement _overwrite = new(connection, "UPDATE sealed_parts SET part = ?2 WHERE slot = ?1");

    // The slot must also have the content of a free one. Somebody could have listed another record's slot as free.
    private readonly Statement _find = new(
        connection,
        "SELECT f.slot FROM free_slots f JOIN sealed_parts s ON s.slot = f.slot WHERE f.size = ?1 AND s.part = zeroblob(?1) LIMIT 1"
    );
    private readonly Statement _take = new(connection, "DELETE FROM free_slots WHERE slot = ?1");

    // Somebody may have listed the slot as free while it was in use.
    private readonly Statement _give = new(connection, "INSERT OR REPLACE INTO free_slots (slot, size) VALUES (?1, ?2)");

    /// <summary>Stores a sealed part in a free slot of its size, or in a new one.</summary>
    internal long Fill(ReadOnlySpan<byte> part)
    {
        byte[] padded = SealedSlot.Pad(part);
        if (FindFree(padded.Length) is not { } slot)
        {
            return _append.Write(padded);
        }

        _take.Write(slot);
        _overwrite.Write(slot, padded);
        return slot;
    }

    /// <summary>
    /// Overwrites a sealed part in place with the same content under another key. The file keeps nothing of the old part. The write-ahead
    /// log keeps it until it is truncated.
    /// </summary>
    internal void Replace(long slot, ReadOnlySpan<byte> former, ReadOnlySpan<byte> part)
    {
        byte[] padded = SealedSlot.Pad(part);
        if (padded.Length != SealedSlot.Pad(former).Length)
        {
            throw new InvalidOperationException("a sealed part is exchanged for one of its size only");
        }

        _overwrite.Write(slot, padded);
    }

    /// <summary>Overwrites a slot with zeros and lists it as free.</summary>
    internal void Erase(long slot, ReadOnlySpan<byte> part) => Clear(slot, SealedSlot.Pad(part).Length);

    /// <summary>As above, for a slot with any content of this size.</summary>
    internal void Clear(long slot, int size)
    {
        _overwrite.Write(slot, new byte[size]);
        _give.Write(slot, (long)size);
    }

    public void Dispose()
    {
        _append.Dispose();
        _overwrite.Dispose();
        _find.Dispose();
        _take.Dispose();
        _give.Dispose();
    }

    private long? FindFree(int size)
    {
        using Statement.Rows reader = _find.Query((long)size);
        return reader.Read() ? reader.Number(0) : null;
    }
}
