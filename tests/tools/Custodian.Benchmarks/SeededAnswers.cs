using Custodian.Vault.Protocol.Wire;
using Microsoft.Data.Sqlite;

namespace Custodian.Benchmarks;

/// <summary>
/// Writes the rows that answers of many customers leave in a vault's database: an account, a grant and its event for each. Objects are
/// zeros of their usual lengths, because the vault does not read them for a business. The log gets no entries.
/// </summary>
internal static class SeededAnswers
{
    private const string Rows = """
        BEGIN;
        WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < $answers)
        INSERT INTO accounts (row, counter, newest, keys, keys_change, reset_ms) SELECT randomblob(32), 2, randomblob(32), zeroblob(600), 1, 0 FROM n;
        INSERT INTO grants (account, hash, reader, attribute, version, counter, withdrawn_counter, bytes, signed, consent, own_consent, key, withdrawal)
        SELECT id, randomblob(32), $reader, randomblob(16), 1, 2, 0, 12600, zeroblob(800), zeroblob(5800), zeroblob(5600), zeroblob(400), x''
        FROM accounts WHERE row <> $reader;
        INSERT INTO readers (id, row, newest) VALUES (1, $reader, $answers);
        INSERT INTO grant_events (reader, number, first, kind, hash, time_ms, entry, grant_id, new_signing)
        SELECT 1, id, id, 1, hash, 1, 0, randomblob(16), '' FROM grants;
        COMMIT;
        """;

    /// <param name="database">The database of a vault without grants, which does not serve.</param>
    /// <param name="business">The reader of all grants.</param>
    /// <param name="answers">How many answers to write.</param>
    /// <param name="unread">How many of them are new to the business.</param>
    /// <returns>The business's place before those, without an epoch.</returns>
    internal static ReceivedCursor Seed(string database, VaultAccount business, int answers, int unread)
    {
        using SqliteConnection connection = Database.Open(database);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = "SELECT row_key FROM vault";
        var account = AccountId.Derive(SetId.Parse(business.Vault.Value), business.Issuer, business.Subject);
        command.Parameters.AddWithValue("$reader", HMACSHA256.HashData((byte[])command.ExecuteScalar()!, account.ToArray()));
        command.Parameters.AddWithValue("$answers", answers);
        command.Parameters.AddWithValue("$known", answers - unread);
        command.CommandText = Rows;
        command.ExecuteNonQuery();

        command.CommandText = "SELECT hash FROM grant_events WHERE number = $known";
        ObjectHash.TryRead((byte[])command.ExecuteScalar()!, out ObjectHash known);
        return ReceivedCursor.Behind(epoch: 0, answers - unread, GrantEventId.Of(GrantEventKind.Granted, known, timeMs: 1));
    }
}
