using System.Data;
using Npgsql;

namespace Custodian.Server.Data.Postgres;

/// <summary>The connection to the primary. It sends many statements in one round trip, and reconnects after a break.</summary>
/// <param name="reconnecting">Runs before each connection but the first is used.</param>
internal sealed class PostgresPipeline(PostgresSettings settings, TimeSpan lockWait, Action reconnecting) : IDisposable
{
    private (NpgsqlDataSource Source, NpgsqlConnection Connection)? _open;

    /// <summary>The host of the newest connection; null before the first.</summary>
    private PostgresHost? _host;

    /// <summary>Whether the server has begun a transaction. It ends with the connection.</summary>
    private bool _hasBegun;

    /// <summary>How often it has waited for the server, without the setting up of connections.</summary>
    internal long RoundTrips { get; private set; }

    /// <summary>Runs the statements in order, and gives each its result.</summary>
    /// <param name="isInTransaction">
    /// Whether they begin a transaction or belong to one. Then it must be ended, also after a failure.
    /// </param>
    /// <exception cref="StorageException">A statement failed, or the connection did.</exception>
    internal void Send(List<Statement> statements, bool isInTransaction, TimeSpan wait)
    {
        // A former primary may be silent. Then each idle connection to it would wait for its own time-out.
        if (!_hasBegun && _host is not null && PrimarySearch.IsReplaced(_host, settings))
        {
            Dispose();
        }

        // A connection may have ended while it was idle. The session only reads outside a transaction, so sending again is safe.
        bool maySendAgain = _open is not null && !_hasBegun;
        _hasBegun = isInTransaction;
        try
        {
            Use(connection => Exchange(connection, statements, wait));
        }
        catch (StorageException failure) when (maySendAgain && failure.Driver is { IsCutOff: true })
        {
            Use(connection => Exchange(connection, statements, wait));
        }
    }

    /// <summary>Runs several statements without values, for as long as they take.</summary>
    /// <exception cref="StorageException">A statement failed, or the connection did.</exception>
    internal void Execute(string script) =>
        Use(connection =>
        {
            using var command = new NpgsqlCommand(script, connection) { CommandTimeout = 0 };
            command.ExecuteNonQuery();
        });

    /// <summary>
    /// Commits, and waits for the synchronous standbys. It never cancels: PostgreSQL would then report success although they lack the
    /// commit. If somebody else cancels, PostgreSQL adds a warning.
    /// </summary>
    /// <exception cref="CommitLostException">The outcome is unknown. The next statement gets a new connection.</exception>
    internal void Commit()
    {
        (NpgsqlDataSource source, NpgsqlConnection connection) = _open!.Value;
        (_open, _hasBegun) = (null, false);
        RoundTrips++;
        Task<Exception?> commit = CommitAsync(connection);
        bool hasEnded = commit.Wait(settings.CommitWait);
        if (hasEnded && commit.Result is null)
        {
            _open = (source, connection);
            return;
        }

        // The server's process keeps the lock while it waits, so such connections do not pile up.
        commit.ContinueWith(_ => Close(source, connection), TaskScheduler.Default);
        throw new CommitLostException(
            hasEnded ? commit.Result : new TimeoutException("no answer in time; is a synchronous standby missing?")
        );
    }

    /// <summary>Undoes the transaction, if one has begun. Never fails: closing the connection undoes it, too.</summary>
    internal void RollBack()
    {
        try
        {
            if (_hasBegun && _open is not null)
            {
                Use(connection => Exchange(connection, [new Statement("ROLLBACK")], settings.CommitWait));
            }
        }
        catch (StorageException)
        {
            Dispose();
        }

        _hasBegun = false;
    }

    public void Dispose()
    {
        if (_open is var (source, connection))
        {
            _open = null;
            Close(source, connection);
        }
    }

    private static void Close(NpgsqlDataSource source, NpgsqlConnection connection)
    {
        connection.Dispose();
        source.Dispose();
    }

    /// <summary>Returns null if the commit is durable, and else the reason for doubt.</summary>
    private static async Task<Exception?> CommitAsync(NpgsqlConnection connection)
    {
        Exception? doubt = null;
        connection.Notice += Warned;
        try
        {
            using var command = new NpgsqlCommand("COMMIT", connection) { CommandTimeout = 0 };
            await command.ExecuteNonQueryAsync().ConfigureAwait(false);
            return doubt;
        }
        catch (Exception failure)
        {
            return failure;
        }
        finally
        {
            connection.Notice -= Warned;
        }

        void Warned(object sender, NpgsqlNoticeEventArgs warning) => doubt = new InvalidOperationException(warning.Notice.MessageText);
    }

    /// <summary>
    /// The reader skips the statements that return no table, and does not say whose table it shows. So the tables must be as many as the
    /// statements that want rows. Otherwise one query would get the rows of another.
    /// </summary>
    private static void HandOutTables(NpgsqlDataReader reader, List<Statement> statements)
    {
        bool hasTable = reader.FieldCount > 0;
        foreach (Statement query in statements.Where(statement => statement.WantsRows))
        {
            query.Fetch(hasTable ? reader : throw new InvalidOperationException("a query returned no table"));
            hasTable = reader.NextResult();
        }

        if (hasTable)
        {
            throw new InvalidOperationException("a statement that is no query returned a table");
        }
    }

    private void Exchange(NpgsqlConnection connection, List<Statement> statements, TimeSpan wait)
    {
        RoundTrips++;
        using var batch = new NpgsqlBatch(connection) { Timeout = PrimarySearch.SecondsOf(wait) };
        statements.ForEach(statement => batch.BatchCommands.Add(statement.ToCommand()));
        using (NpgsqlDataReader reader = batch.ExecuteReader())
        {
            HandOutTables(reader, statements);
        }

        for (int i = 0; i < statements.Count; i++)
        {
            statements[i].Changed = (long)batch.BatchCommands[i].Rows;
        }
    }

    private void Use(Action<NpgsqlConnection> act)
    {
        if (_open is null)
        {
            _open = PrimarySearch.Connect(settings, lockWait, out PostgresHost primary);
            if (_host is not null)
            {
                reconnecting();
            }

            _host = primary;
        }

        NpgsqlConnection connection = _open.Value.Connection;
        try
        {
            act(connection);
        }
        catch (NpgsqlException failure)
        {
            // A session keeps the read-only setting of its database or role for good. Only a new one sees that the operator has removed it.
            bool isCutOff = connection.FullState != ConnectionState.Open || failure.SqlState == PostgresErrorCodes.ReadOnlySqlTransaction;
            if (isCutOff)
            {
                Dispose();
            }

            throw PostgresFaults.Translate(failure, settings.Name, isCutOff);
        }
        catch (Exception unforeseen)
        {
            // Npgsql writes a batch on one thread while it reads on another. If both find the connection ended, it can fail this way, too.
            bool isCutOff = connection.FullState != ConnectionState.Open;

            // Nobody knows what was sent. So the transaction must fail like any other that lost its connection.
            Dispose();
            string what = $"the driver for {settings.Name} failed with {unforeseen.GetType().Name}";
            throw PostgresFaults.Found(StorageFault.Unavailable, what, isCutOff);
        }
    }
}
