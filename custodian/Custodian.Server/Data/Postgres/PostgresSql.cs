namespace Custodian.Server.Data.Postgres;

/// <summary>
/// A connection to the database that replicas share. One replica writes at a time, so each round trip inside a write delays all. Therefore
/// statements wait here, and go out together when somebody needs a result.
/// </summary>
internal sealed partial class PostgresSql : Sql
{
    private const int TransactionsOfPlan = 100;

    /// <summary>For statements over a whole table.</summary>
    private static readonly TimeSpan LongWait = TimeSpan.FromMinutes(30);

    private readonly PostgresSettings _settings;
    private readonly PostgresPipeline _line;
    private readonly List<Statement> _queued = [];

    /// <summary>Announced queries that are not sent yet, and all that nobody has taken yet.</summary>
    private readonly List<Statement> _announced = [];
    private readonly HashSet<Statement> _expected = [];

    private bool _isInTransaction;
    private long _changed;
    private long _transactions;

    /// <summary>The row <c>log_head</c> as this write transaction found it.</summary>
    private (int Schema, long Stamp)? _head;

    /// <summary>Why the transaction cannot go on. Only a rollback ends this.</summary>
    private StorageException? _failure;

    /// <summary>Where the running call's statements begin in the queue. Null outside a call, and once its savepoint is sent.</summary>
    private int? _callBegins;
    private bool _hasSavepoint;

    private PostgresSql(PostgresSettings settings, TimeSpan lockWait) =>
        (_settings, _line) = (settings, new PostgresPipeline(settings, lockWait, () => Reconnecting?.Invoke()));

    internal override string Name => _settings.Name;

    internal override bool IsShared => true;

    internal override bool IsInTransaction => _isInTransaction;

    internal override object? Memo { get; set; }

    internal override long RoundTrips => _line.RoundTrips;

    protected override long Changes
    {
        get
        {
            Send();
            return _changed;
        }
    }

    internal override Rows Query(string text, params ReadOnlySpan<object> values) => new FetchedRows(Fetch(QueryOf(text, values)));

    /// <inheritdoc/>
    /// <remarks>Most readers want only the first row.</remarks>
    internal override Rows QueryDown(string text, params ReadOnlySpan<object> values)
    {
        object[] further = values[1..].ToArray();
        return new FetchedRows(Fetch(FirstOf(text, values)), read =>
            read[^1][0] is long key and > long.MinValue ? Fetch(QueryOf($"{text} LIMIT 256", [key - 1, .. further])) : []
        );
    }

    internal override void Expect(string text, params ReadOnlySpan<object> values) => Announce(QueryOf(text, values));

    internal override void ExpectDown(string text, params ReadOnlySpan<object> values) => Announce(FirstOf(text, values));

    internal override void Run(string text, params ReadOnlySpan<object> values) => Queue(new Statement(text, values));

    internal override void Write(string text, params ReadOnlySpan<object> values) =>
        Queue(new Statement(text, values) { ChangesOne = true });

    internal override string Contains(string whole, string part) => $"position({part} IN {whole}) > 0";

    internal override void Execute(string script)
    {
        Send();
        Guarded(() => _line.Execute(script));
    }

    internal override void BeginRead()
    {
        _isInTransaction = true;
        Run("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
        ExpirePlans();
    }

    /// <inheritdoc/>
    /// <remarks>
    /// The update takes the lock. It also makes the commit wait for a standby if nothing else is written, so the standby then has all that
    /// this transaction has read. Data is read in later statements: a statement sees the database as it was before it waited for the lock.
    /// </remarks>
    internal override void BeginWrite()
    {
        BeginUnlockedWrite();
        Write("UPDATE log_head SET writes = writes + 1 WHERE id = 1");
        try
        {
            using Rows head = Query(Catalogue.Head);
            head.Read();
            _settings.Clock.Set(head.Number(2));
            _head = (checked((int)head.Number(0)), head.Number(1));
        }
        catch (StorageException failure) when (failure.Driver is { IsHeld: true })
        {
            RollBack();
            Finds(Catalogue.EndStalledWriter, (long)_settings.IdleWrite.TotalMilliseconds);
            throw;
        }
    }

    internal override void Commit()
    {
        Send();
        Forget();
        using CommitWait wait = WaitForCommit();
        _line.Commit();
    }

    internal override void RollBack()
    {
        Forget();
        _line.RollBack();
    }

    /// <inheritdoc/>
    /// <remarks>A call gets a savepoint only if one of its writes must be sent before it ends.</remarks>
    internal override void BeginCall() => (_callBegins, _hasSavepoint) = (_queued.Count, false);

    internal override void EndCall()
    {
        _callBegins = null;
        if (_hasSavepoint)
        {
            Run("RELEASE one_call");
        }
    }

    internal override bool TryUndoCall()
    {
        if (_failure is not null)
        {
            return false;
        }

        int first = _callBegins ?? 0;
        _queued.RemoveRange(first, _queued.Count - first);
        Memo = null;
        if (_hasSavepoint)
        {
            // These rows may show what is undone now.
            _announced.Clear();
            _expected.Clear();
            Run("ROLLBACK TO one_call");
        }

        EndCall();
        return true;
    }

    /// <summary>PostgreSQL cannot erase. It keeps former rows in its files, its log and its backups.</summary>
    internal override bool TryErase(TimeSpan patience) => true;

    internal override void Probe() => InTransaction(() => { });

    public override void Dispose() => _line.Dispose();

    protected override void BeginUnlockedWrite()
    {
        _isInTransaction = true;
        Run("BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE");
        Queue(QueryOf(Catalogue.ObeyReadOnly, []));
        ExpirePlans();
    }

    /// <summary>A plan for a table that was analysed while empty may walk a whole index. A new plan sees its present size.</summary>
    private void ExpirePlans()
    {
        if (++_transactions % TransactionsOfPlan == 0)
        {
            Run("DISCARD PLANS");
        }
    }

    private static Statement QueryOf(string text, ReadOnlySpan<object> values) => new(text, values) { WantsRows = true };

    private static Statement FirstOf(string text, ReadOnlySpan<object> values) => QueryOf($"{text} LIMIT 1", values);

    private void Announce(Statement query)
    {
        if (_expected.Add(query))
        {
            _announced.Add(query);
        }
    }

    private List<object?[]> Fetch(Statement query)
    {
        if (_failure is null && _expected.TryGetValue(query, out Statement? expected))
        {
            _expected.Remove(expected);
            if (_announced.Count > 0)
            {
                Send();
            }

            return expected.Found;
        }

        Send(query);
        return query.Found;
    }

    private void Queue(Statement statement)
    {
        _queued.Add(statement);
        if (!_isInTransaction)
        {
            Send();
        }
    }

    /// <summary>Sends the queued statements, then this one, then the announced queries.</summary>
    private void Send(Statement? asked = null)
    {
        if (_callBegins is { } first && (first < _queued.Count || asked is { IsQuery: false }))
        {
            _queued.Insert(first, new Statement("SAVEPOINT one_call"));
            (_callBegins, _hasSavepoint) = (null, true);
        }

        _callBegins = _callBegins is null ? null : 0;
        Statement? last = asked ?? _queued.LastOrDefault();
        List<Statement> all = asked is null ? [.. _queued, .. _announced] : [.. _queued, asked, .. _announced];
        _queued.Clear();
        _announced.Clear();
        Guarded(() =>
        {
            if (all.Count > 0)
            {
                _line.Send(all, _isInTransaction, IsHurried ? _settings.CommitWait : LongWait);
            }

            if (all.Exists(statement => statement is { ChangesOne: true, Changed: not 1 }))
            {
                throw PostgresFaults.Found(StorageFault.Tampered, NotOneRow);
            }
        });
        _changed = last?.Changed ?? _changed;
    }

    /// <summary>After a failure, the transaction takes nothing more, even if its caller goes on.</summary>
    private void Guarded(Action act)
    {
        if (_failure is not null)
        {
            throw _failure;
        }

        try
        {
            act();
        }
        catch (StorageException failure)
        {
            _failure = _isInTransaction ? failure : null;
            _expected.Clear();
            throw;
        }
    }

    private void Forget()
    {
        (_isInTransaction, _head, _failure, _callBegins, _hasSavepoint, Memo) = (false, null, null, null, false, null);
        _queued.Clear();
        _announced.Clear();
        _expected.Clear();
    }
}
