using System.Collections.Immutable;
using System.Diagnostics;

namespace Custodian.Server.Data;

/// <summary>
/// A connection to a database, as table functions see it. A driver implements the abstract members. Use one thread at a time.
/// </summary>
/// <remarks>
/// <para>Parameters are <c>?1</c>, <c>?2</c> and so on; each value is a <see cref="long"/>, a <see cref="string"/> or a byte array. The
/// connection keeps each statement prepared under its text, so a value that varies belongs in a parameter.</para>
/// <para>SQLite and PostgreSQL must both take each text; docs/database.md has the rules.</para>
/// <para>Every failure of the database is a <see cref="StorageException"/> with a <see cref="StorageException.Driver"/>.</para>
/// </remarks>
internal abstract class Sql : IDisposable
{
    protected const string NotOneRow = "a row is gone, or a trigger undoes writes";

    /// <summary>The timestamp at which the running commit began; 0 if there is none.</summary>
    private long _commitBegan;

    /// <summary>The database's name in messages.</summary>
    internal abstract string Name { get; }

    /// <summary>Whether replicas on other machines use the database, too.</summary>
    internal virtual bool IsShared => false;

    /// <summary>Whether the disk has failed in a checkpoint. Then this process writes no more, as after a failed commit.</summary>
    internal virtual bool IsLost => false;

    /// <summary>Whether a call waits for the statements. Then a server that is silent for some seconds counts as gone.</summary>
    internal bool IsHurried { get; set; }

    /// <inheritdoc cref="DatabaseOptions.AdmitsMark"/>
    internal bool AdmitsMark { get; set; }

    /// <summary>Runs after the connection was made again, before it is used.</summary>
    internal Action? Reconnecting { get; set; }

    /// <summary>How long the running commit has taken; zero if there is none. Other threads may ask.</summary>
    internal TimeSpan CommitAge =>
        Volatile.Read(ref _commitBegan) is not 0 and long began ? Stopwatch.GetElapsedTime(began) : TimeSpan.Zero;

    /// <summary>How often this connection has waited for a server.</summary>
    internal virtual long RoundTrips => 0;

    /// <summary>
    /// One value that saves a later call of the same transaction a query. It is gone when the transaction ends or a call is undone. A
    /// driver whose queries are cheap keeps none.
    /// </summary>
    internal virtual object? Memo
    {
        get => null;
        set { }
    }

    /// <summary>The number of the last migration that the database has taken.</summary>
    internal abstract int SchemaVersion { get; }

    /// <summary>A number that changes whenever anybody changes a table's definition.</summary>
    internal abstract long TablesStamp { get; }

    /// <summary>The size of the database in bytes, without its write-ahead log.</summary>
    internal abstract long Size { get; }

    /// <summary>Whether a transaction is open. After some failures the database has rolled it back already.</summary>
    internal abstract bool IsInTransaction { get; }

    /// <summary>How many rows the last statement changed.</summary>
    protected abstract long Changes { get; }

    /// <summary>Runs one statement that returns rows. A driver may fetch them all at once, so many rows need a LIMIT.</summary>
    internal abstract Rows Query(string text, params ReadOnlySpan<object> values);

    /// <summary>Reads rows from the newest down, for as long as the caller goes on.</summary>
    /// <param name="text">Has the key as its first column, <c>?1</c> as the highest key, a descending order, and no LIMIT.</param>
    internal virtual Rows QueryDown(string text, params ReadOnlySpan<object> values) => Query(text, values);

    /// <summary>
    /// Announces a query, so that a driver can send it with its next round trip. The first <see cref="Query"/> of the transaction with the
    /// same text and values gets those rows. Nothing may change them in between.
    /// </summary>
    internal virtual void Expect(string text, params ReadOnlySpan<object> values) { }

    /// <summary>The same for <see cref="QueryDown"/>.</summary>
    internal virtual void ExpectDown(string text, params ReadOnlySpan<object> values) { }

    /// <summary>SQL that is true if one blob has another in it. The two databases have no common words for that.</summary>
    internal abstract string Contains(string whole, string part);

    /// <summary>Runs one or more statements without parameters, and does not keep them prepared.</summary>
    internal abstract void Execute(string script);

    /// <summary>Begins a transaction that writes. Waits for other processes that write.</summary>
    internal abstract void BeginWrite();

    /// <summary>Begins a transaction in which all data shows the same moment.</summary>
    internal abstract void BeginRead();

    /// <summary>Once this returns, the transaction is durable.</summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    /// <exception cref="CommitLostException">The outcome is unknown.</exception>
    internal abstract void Commit();

    internal abstract void RollBack();

    /// <summary>Begins a part of a transaction that can be undone alone.</summary>
    internal abstract void BeginCall();

    internal abstract void EndCall();

    /// <summary>Undoes that part. Returns false if the whole transaction is lost.</summary>
    internal abstract bool TryUndoCall();

    /// <summary>Takes a migration and notes its number. Needs an open transaction.</summary>
    internal abstract void Migrate(Migration step);

    /// <summary>
    /// Whether the tables, indexes, triggers and views are exactly those of the migrations. For example, an added trigger could undo every
    /// charge inside the node's own transaction.
    /// </summary>
    internal abstract bool HasTablesOf(ImmutableArray<Migration> migrations);

    /// <summary>The indexes and constraints of the migrations that the database lacks, if <see cref="HasTablesOf"/> leaves them out.</summary>
    internal virtual IReadOnlyList<IndexShape> FindMissingIndexes(ImmutableArray<Migration> migrations) => [];

    /// <summary>Erases overwritten data from the write-ahead log. Returns false if a reader still needs it.</summary>
    /// <param name="patience">How long to wait for readers. Meanwhile nobody can write.</param>
    internal abstract bool TryErase(TimeSpan patience);

    /// <summary>Tests whether the largest call could be written. A crash leaves the database unchanged, and so does a success.</summary>
    internal abstract void Probe();

    public abstract void Dispose();

    /// <summary>Visits the rows one by one. If a damaged row ends this, the rows before it were visited.</summary>
    internal void ForEach(string text, Action<Rows> visit, params ReadOnlySpan<object> values)
    {
        using Rows found = Query(text, values);
        while (found.Read())
        {
            visit(found);
        }
    }

    internal List<T> ReadAll<T>(string text, Func<Rows, T> read, params ReadOnlySpan<object> values)
    {
        List<T> all = [];
        ForEach(text, found => all.Add(read(found)), values);
        return all;
    }

    /// <summary>Reads the first row. Returns null if there is none.</summary>
    internal T? ReadFirst<T>(string text, Func<Rows, T?> read, params ReadOnlySpan<object> values)
        where T : class
    {
        using Rows found = Query(text, values);
        return found.Read() ? read(found) : null;
    }

    /// <summary>Reads the number that a statement returns in its only row.</summary>
    internal long Number(string text, params ReadOnlySpan<object> values)
    {
        using Rows found = Query(text, values);
        found.Read();
        return found.Number(0);
    }

    /// <summary>Whether the statement returns a row.</summary>
    internal bool Finds(string text, params ReadOnlySpan<object> values)
    {
        using Rows found = Query(text, values);
        return found.Read();
    }

    /// <summary>
    /// Runs a statement that returns no rows. In a transaction, a driver may put that off; then a later statement or the commit fails.
    /// </summary>
    internal virtual void Run(string text, params ReadOnlySpan<object> values)
    {
        using Rows found = Query(text, values);
        while (found.Read()) { }
    }

    /// <summary>Runs an INSERT, UPDATE or DELETE. Returns whether it changed a row.</summary>
    internal bool TryWrite(string text, params ReadOnlySpan<object> values)
    {
        Run(text, values);
        return Changes > 0;
    }

    /// <summary>Runs a statement that must change exactly one row.</summary>
    /// <exception cref="StorageException">It changed no row or several. Then somebody has changed the tables.</exception>
    internal virtual void Write(string text, params ReadOnlySpan<object> values)
    {
        Run(text, values);
        if (Changes != 1)
        {
            throw new StorageException(StorageFault.Tampered, NotOneRow);
        }
    }

    /// <summary>Reads in one transaction, so that all data shows the same moment.</summary>
    internal T InSnapshot<T>(Func<Sql, T> read)
    {
        BeginRead();
        try
        {
            return read(this);
        }
        finally
        {
            RollBackIfOpen();
        }
    }

    /// <summary>Writes in one transaction. If <paramref name="write"/> throws, all of it is undone.</summary>
    /// <exception cref="InvalidOperationException">A transaction is open already. It stays open.</exception>
    internal T InTransaction<T>(Func<T> write) => InTransaction(BeginWrite, write);

    /// <summary>
    /// The same without the writers' lock, where the driver has one. This is for one statement that rests on no other, and that must not
    /// wait for a long transaction.
    /// </summary>
    internal T InUnlockedTransaction<T>(Func<T> write) => InTransaction(BeginUnlockedWrite, write);

    protected virtual void BeginUnlockedWrite() => BeginWrite();

    private T InTransaction<T>(Action begin, Func<T> write)
    {
        if (IsInTransaction)
        {
            throw new InvalidOperationException("a transaction is open on this connection already");
        }

        try
        {
            begin();
            T result = write();
            CommitOrThrow();
            return result;
        }
        catch
        {
            RollBackIfOpen();
            throw;
        }
    }

    /// <inheritdoc cref="InTransaction{T}(Func{T})"/>
    internal void InTransaction(Action write) =>
        InTransaction(() =>
        {
            write();
            return true;
        });

    internal void RollBackIfOpen()
    {
        if (IsInTransaction)
        {
            RollBack();
        }
    }

    /// <exception cref="StorageException">Nothing was written, or the outcome is unknown.</exception>
    protected void CommitOrThrow()
    {
        try
        {
            Commit();
        }
        catch (CommitLostException lost)
        {
            throw lost.InnerException as StorageException ?? lost.ForCaller();
        }
    }

    /// <summary>Counts the time until disposal as <see cref="CommitAge"/>. A wait for another writer's lock must stay outside.</summary>
    protected CommitWait WaitForCommit()
    {
        Volatile.Write(ref _commitBegan, Stopwatch.GetTimestamp());
        return new CommitWait(this);
    }

    protected readonly struct CommitWait(Sql sql) : IDisposable
    {
        public void Dispose() => Volatile.Write(ref sql._commitBegan, 0);
    }
}
