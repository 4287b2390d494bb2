using Npgsql;
using static Custodian.Node.Tests.Postgres.SmallDatabase;

namespace Custodian.Node.Tests.Postgres;

/// <summary>The steps of every write to the database that replicas share.</summary>
[Trait("Stage", "node")]
public sealed class SharedWriteTests : IDisposable
{
    private const string Session = "SELECT pg_backend_pid()";
    private const string Count = "SELECT count(*) FROM numbers";

    private readonly SmallDatabase _small = new();

    [Fact]
    public async Task BeginWrite_AfterWaitingForTheLock_ReadsWhatItsHolderCommitted()
    {
        using Sql first = _small.Options.OpenWriter(),
            second = _small.Options.OpenWriter();
        long waiter = second.Number(Session);
        first.BeginWrite();
        Add(first, 1);
        second.Expect(Count);
        Task<long> counted = Task.Run(() => second.InTransaction(() => second.Number(Count)));
        await Eventually.HoldsAsync(() => _small.Ask($"SELECT cardinality(pg_blocking_pids({waiter}))") is 1);

        first.Commit();

        Assert.Equal(1, await counted);
    }

    [Fact]
    public async Task Write_ThatChangesNothing_IsCommittedAnyway()
    {
        await using Database database = _small.Open();
        long before = (long)_small.Ask("SELECT writes FROM log_head")!;

        await database.WriteAsync(_ => new Written<int>(0, WriteEffect.None), WriteTurn.IfRoom, CancellationToken.None);

        Assert.Equal(before + 1, _small.Ask("SELECT writes FROM log_head"));
    }

    [Fact]
    public void Run_WriteWithoutTheLock_IsRefused()
    {
        using Sql sql = _small.Options.OpenWriter();

        Assert.Throws<StorageException>(() => Add(sql, 1));

        Assert.Empty(_small.Numbers);
    }

    /// <summary>A cancelled COMMIT would be rolled back here. One that waits for a standby would report success.</summary>
    [Fact]
    public async Task Commit_WithoutAnAnswerInTime_IsUnknownAndNotCancelled()
    {
        _small.AtCommit("PERFORM pg_advisory_xact_lock(hashtext(current_schema))");
        using Sql sql = _small.With(settings => settings with { CommitWait = TimeSpan.FromMilliseconds(100) }).OpenWriter();
        long session = sql.Number(Session);
        using (NpgsqlConnection holder = _small.Options.Administer())
        {
            using var hold = new NpgsqlCommand("SELECT pg_advisory_lock(hashtext(current_schema))", holder);
            hold.ExecuteNonQuery();

            StorageException lost = Assert.Throws<StorageException>(() => sql.InTransaction(() => Add(sql, 1)));

            Assert.Equal(CommitLostException.Advice, lost.Message);
            Assert.NotEqual(session, sql.Number(Session));
            await Eventually.HoldsAsync(() => _small.Ask($"SELECT cardinality(pg_blocking_pids({session}))") is 1);
        }

        await Eventually.HoldsAsync(() => _small.Numbers is [1]);
    }

    [Theory]
    [InlineData("RAISE WARNING ''canceling wait for synchronous replication''")]
    [InlineData("PERFORM pg_terminate_backend(pg_backend_pid()); PERFORM pg_sleep(600)")]
    public async Task Commit_WithAWarningOrABreak_IsUnknownAndTheServerGoesOn(string code)
    {
        _small.AtCommit($"IF new.n = 1 THEN {code}; END IF");
        await using Database database = _small.Open();

        StorageException lost = await Assert.ThrowsAsync<StorageException>(() => AddAsync(database, 1));
        await AddAsync(database, 2);

        Assert.Equal((CommitLostException.Advice, true), (lost.Message, lost.IsTransient));
        Assert.Equal((false, 1), (database.Failed.IsCompleted, database.Reconnections));
        Assert.Contains(2, _small.Numbers);
    }

    [Fact]
    public void BeginWrite_HolderOfTheLockHangs_GetsItAndTheHolderWritesNothing()
    {
        using Sql hung = _small.With(settings => settings with { IdleWrite = TimeSpan.FromMilliseconds(100) }).OpenWriter();
        using Sql other = _small.Options.OpenWriter();
        hung.BeginWrite();

        other.InTransaction(() => Add(other, 2));

        Add(hung, 1);
        Assert.True(Assert.Throws<StorageException>(hung.Commit).Driver!.IsCutOff);
        Assert.Equal([2], _small.Numbers);
    }

    /// <summary>The holder's session waits for the rest of a message, so PostgreSQL does not count it as idle.</summary>
    [Fact]
    public async Task BeginWrite_HolderOfTheLockHangsInsideARoundTrip_EndsItsSession()
    {
        using NpgsqlConnection hung = new($"Host={TestDatabase.Folder};Port={TestDatabase.Port};Username=custodian;Pooling=False");
        hung.Open();
        string schema = _small.Options.Postgres!.Schema;
        using var take = new NpgsqlCommand($"BEGIN; UPDATE {schema}.log_head SET writes = 9", hung);
        take.ExecuteNonQuery();
        NpgsqlBinaryImporter unfinished = hung.BeginBinaryImport($"COPY {schema}.numbers FROM STDIN (FORMAT BINARY)");
        DatabaseOptions impatient = _small.With(settings => settings with { IdleWrite = TimeSpan.FromMilliseconds(1) });
        using Sql other = (impatient with { BusyTimeout = TimeSpan.FromMilliseconds(50) }).OpenWriter();

        Assert.True(Assert.Throws<StorageException>(other.BeginWrite).Driver!.IsHeld);

        using Sql next = _small.Options.OpenWriter();
        await Task.Run(next.Probe).WaitAsync(Patience.Limit / 2);
        Assert.ThrowsAny<NpgsqlException>(() => unfinished.Complete());
    }

    [Fact]
    public async Task AnyCall_ConnectionEndedWhileIdle_ReconnectsAndSucceeds()
    {
        await using Database database = _small.Open();
        _small.End(await database.WriteAsync(sql => sql.Number(Session), CancellationToken.None));

        await AddAsync(database, 1);

        Assert.Equal(1, database.Reconnections);
        Assert.Equal([1], _small.Numbers);
    }

    [Fact]
    public void Query_ConnectionEndedInsideATransaction_NeverGoesOnOutsideIt()
    {
        using Sql sql = _small.Options.OpenWriter();
        sql.BeginWrite();
        Add(sql, 1);
        _small.End(sql.Number(Session));

        Assert.Throws<StorageException>(() => sql.Number(Count));
        Add(sql, 2);
        Assert.Throws<StorageException>(() => sql.Number(Count));
        Assert.Throws<StorageException>(sql.Commit);

        Assert.Empty(_small.Numbers);
    }

    [Fact]
    public async Task Batch_CallsFailInEveryWay_OnlyTheOthersAreWritten()
    {
        await using Database database = _small.Open();
        Action<Sql>[] writes =
        [
            sql => Add(sql, 1),
            sql => Refuse(() => Add(sql, 2)),
            sql => Add(sql, 3),
            sql => Refuse(() => sql.Number("INSERT INTO numbers (n) VALUES (4) RETURNING n")),
            sql => Add(sql, 5),
            sql => Refuse(() => Assert.Equal(3, sql.Number(Count))),
        ];

        bool[] refusals = await InOneBatchAsync(database, writes);
        bool[] failures = await InOneBatchAsync(
            database,
            [sql => Add(sql, 6), sql => Add(sql, 1), sql => sql.Write("DELETE FROM numbers WHERE n = 99"), sql => Add(sql, 7)]
        );

        Assert.Equal([true, false, true, false, true, false], refusals);
        Assert.Equal([true, false, false, true], failures);
        Assert.Equal([1, 3, 5, 6, 7], _small.Numbers);

        static void Refuse(Action first)
        {
            first();
            throw new FormatException("refused");
        }
    }

    [Fact]
    public async Task Batch_StatementThatCannotBeSent_LosesNoWriteOfTheCallsBefore()
    {
        await using Database database = _small.Open();

        bool[] written = await InOneBatchAsync(database, [sql => Add(sql, 1), sql => sql.Number("SELECT ?1", 1.5), sql => Add(sql, 2)]);

        Assert.Equal([true, false, true], written);
        Assert.Equal([1, 2], _small.Numbers);
    }

    /// <summary>The write has a part that returns rows, but returns none itself.</summary>
    [Fact]
    public void Query_InOneRoundTripWithAWrite_GetsItsOwnRows()
    {
        const string Highest = "SELECT max(n) FROM numbers";
        using Sql sql = _small.Options.OpenWriter();
        sql.BeginWrite();
        Add(sql, 1);
        sql.Run("WITH taken AS (DELETE FROM numbers RETURNING n) INSERT INTO numbers SELECT n + 6 FROM taken");
        sql.Expect(Highest);

        Assert.Equal((1, 7), (sql.Number(Count), sql.Number(Highest)));
    }

    [Theory]
    [InlineData("INSERT INTO numbers (n) VALUES (1) RETURNING n", Count)]
    [InlineData("INSERT INTO numbers (n) VALUES (1)", "DELETE FROM numbers WHERE n = 2")]
    public void Query_WithMoreOrFewerTablesThanQueries_FailsTheTransaction(string write, string query)
    {
        using Sql sql = _small.Options.OpenWriter();
        sql.BeginWrite();
        sql.Run(write);

        Assert.Throws<StorageException>(() => sql.Finds(query));

        Assert.Throws<StorageException>(sql.Commit);
        Assert.Empty(_small.Numbers);
    }

    [Fact]
    public void QueryDown_SeveralPages_GivesEachRowOnce()
    {
        _small.Options.Edit($"INSERT INTO numbers SELECT generate_series(1, 600) UNION ALL SELECT {long.MinValue}");
        using Sql sql = _small.Options.OpenReader();
        using Rows rows = sql.QueryDown("SELECT n FROM numbers WHERE n <= ?1 AND n <> ?2 ORDER BY n DESC", 599L, 7L);
        List<long> found = [];
        while (rows.Read())
        {
            found.Add(rows.Number(0));
        }

        Assert.Equal(_small.Numbers.Where(n => n is not (600 or 7)).Reverse(), found);
    }

    [Fact]
    public void Clock_InsideAWrite_IsTheDatabasesAndNeverAheadOfIt()
    {
        const string Now = "SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint";
        _small.Options.Postgres!.Clock.Set(0);
        using Sql sql = _small.Options.OpenWriter();
        long before = sql.Number(Now);

        long inside = sql.InTransaction(() => (long)(_small.Options.Clock.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalMicroseconds);

        Assert.InRange(inside, before, sql.Number(Now));
    }

    public void Dispose() => _small.Dispose();

    private static Task AddAsync(Database database, long number) =>
        database.WriteAsync(sql => Add(sql, number), WriteTurn.IfRoom, CancellationToken.None);

    /// <summary>Returns which of the writes succeeded.</summary>
    private static async Task<bool[]> InOneBatchAsync(Database database, Action<Sql>[] writes)
    {
        using SemaphoreSlim holds = new(0),
            goesOn = new(0);
        Task held = database.WriteAsync(
            _ =>
            {
                holds.Release();
                goesOn.Wait();
            },
            WriteTurn.IfRoom,
            CancellationToken.None
        );
        await holds.WaitAsync();
        Task[] calls = [.. writes.Select(write => database.WriteAsync(write, WriteTurn.IfRoom, CancellationToken.None))];
        goesOn.Release();
        await held;
        Exception?[] thrown = await Task.WhenAll(calls.Select(call => Record.ExceptionAsync(() => call).AsTask()));
        Assert.All(thrown, failure => Assert.True(failure is null or FormatException or StorageException, $"{failure}"));
        return [.. thrown.Select(failure => failure is null)];
    }
}
