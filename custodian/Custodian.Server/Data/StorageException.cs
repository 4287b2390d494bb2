namespace Custodian.Server.Data;

/// <summary>The kind of a database failure.</summary>
internal enum StorageFault
{
    /// <summary>The disk is full, or the page limit is reached. Reads still work.</summary>
    Full,

    /// <summary>A row does not authenticate: it was edited, exchanged or put back. Other accounts still work.</summary>
    Tampered,

    /// <summary>Too many calls wait for the writer. Nothing of this call was done.</summary>
    Busy,

    /// <summary>The database has a newer schema than this program.</summary>
    NewerSchema,

    /// <summary>Any other failure of the database.</summary>
    Unavailable,
}

/// <summary>
/// A failure of the database. The message may have a path or an SQLite result code, but never an account, a key or a share.
/// </summary>
internal sealed class StorageException(StorageFault fault, string message, Exception? inner = null) : Exception(message, inner)
{
    internal StorageFault Fault { get; } = fault;

    /// <summary>Whether the same call may succeed later without any repair.</summary>
    internal bool IsTransient => Fault is StorageFault.Unavailable or StorageFault.Busy;
}
