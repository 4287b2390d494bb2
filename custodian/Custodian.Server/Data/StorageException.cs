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

/// <summary>A failure as the database's driver reported it.</summary>
/// <param name="Code">SQLite's result code; 0 for PostgreSQL.</param>
/// <param name="Message">Its own words.</param>
internal sealed record DriverFailure(int Code, string Message)
{
    /// <summary>Whether a page of the database is damaged. The other pages may still be read.</summary>
    internal bool IsDamage { get; init; }

    /// <summary>Whether another process holds a lock.</summary>
    internal bool IsHeld { get; init; }

    /// <summary>Whether the database's server cannot be reached, or the connection to it has ended.</summary>
    internal bool IsCutOff { get; init; }
}

/// <summary>
/// A failure of the database. The message may have a path, a host or a result code, but never an account, a key or a share.
/// </summary>
internal sealed class StorageException(StorageFault fault, string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Replaces all advice to restore, because a restore of a healthy server loses its newest data.</summary>
    internal const string AdviceForCopy =
        "this is a copy, not the server's own database, which 'verify' without options checks; make the copy again, or use another one";

    internal StorageFault Fault { get; } = fault;

    /// <summary>The failed database, and advice to restore that is right only if it is the server's own. Null without such advice.</summary>
    internal (string Database, string Advice)? Restore { get; init; }

    public override string Message => Restore is { } restore ? $"{base.Message}; {restore.Advice}" : base.Message;

    internal string MessageForCopy => Restore is null ? Message : $"{base.Message}; {AdviceForCopy}";

    /// <summary>Whether the same call may succeed later without any repair.</summary>
    internal bool IsTransient => Fault is StorageFault.Unavailable or StorageFault.Busy;

    /// <summary>Null if the database worked, and the server itself found the fault.</summary>
    internal DriverFailure? Driver { get; init; }

    /// <summary>A failure's text for a finding: the driver's own words, without advice for the operator.</summary>
    internal static string WordsOf(Exception failure) => (failure as StorageException)?.Driver?.Message ?? failure.Message;

    /// <summary>Translates a write's failure that comes from a value of another type, and returns any other unchanged.</summary>
    internal static Exception ForCaller(Exception failure, string database) =>
        failure is InvalidCastException
            ? new StorageException(
                StorageFault.Unavailable,
                $"the database {database} is damaged: {failure.Message}; the command 'verify' shows where",
                failure
            )
            : failure;
}
