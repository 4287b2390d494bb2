using Npgsql;

namespace Custodian.Benchmarks;

/// <summary>The least that a write to PostgreSQL costs, over TLS.</summary>
internal sealed class BareRoundTrips : IDisposable
{
    private readonly NpgsqlConnection _connection;

    /// <param name="server">The folder of the server that tests/bench.sh has started.</param>
    internal BareRoundTrips(string server)
    {
        _connection = new NpgsqlConnection(
            $"Host=127.0.0.1;Port={File.ReadAllText(Path.Combine(server, "port"))};Username=custodian;Pooling=False;"
                + $"Password={File.ReadAllText(Path.Combine(server, "password"))};SSL Mode=VerifyFull;GSS Encryption Mode=Disable;"
                + $"Root Certificate={Path.Combine(server, "ca.pem")};Max Auto Prepare=8"
        );
        _connection.Open();
        string schema = $"bare_{Guid.NewGuid():n}";
        Run($"CREATE SCHEMA {schema}; SET search_path = {schema}; CREATE TABLE t (row BYTEA)");
    }

    /// <summary>Three round trips. The last is the synchronous commit of one row of 256 bytes.</summary>
    internal void Commit()
    {
        Run("BEGIN");
        Run("INSERT INTO t VALUES (decode(repeat('00', 256), 'hex'))");
        Run("COMMIT");
    }

    public void Dispose() => _connection.Dispose();

    private void Run(string text)
    {
        using var command = new NpgsqlCommand(text, _connection);
        command.ExecuteNonQuery();
    }
}
