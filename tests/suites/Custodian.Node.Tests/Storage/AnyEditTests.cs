using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// Tries many systematic edits. It sets every column of every row of an account to several odd values, and deletes and copies every row.
/// The operator must always be able to destroy the account with its key material, and no other account may be affected.
/// </summary>
[Trait("Stage", "node")]
public sealed class AnyEditTests : StoreTests
{
    private static readonly string[] s_numbers = ["0", "-1", $"{long.MinValue}", $"{long.MaxValue}"];
    private static readonly string[] s_bytes = ["x''", "randomblob(16)", "randomblob(32)"];

    /// <summary>The tables, with their keys and the account's rows.</summary>
    private static readonly (string Table, string Key, string Where)[] s_rows =
    [
        ("accounts", "id", "id = 1"),
        ("records", "id", "id = 1"),
        ("bodies", "id", "id = 1"),
        ("sealed_parts", "slot", "slot = 1"),
        ("audit", "id", "id = 1"),
        ("audit", "id", "id = 3"),
    ];

    private readonly KnownParts _parts = new();
    private readonly AccountId _victim = Samples.NewAccount();
    private readonly AccountId _other = Samples.NewAccount();
    private readonly StoredRecord _record;
    private readonly StoredRecord _otherRecord;
    private int _copies;

    public AnyEditTests() => (_record, _otherRecord) = (Samples.Record(_victim, 7), Samples.Record(_other));

    [Fact]
    public async Task DestroyTampered_AnyOneEdit_LeavesNoKeyMaterialAndNobodyElseSuffers()
    {
        DatabaseOptions original = await FillAsync();
        foreach (string edit in Edits())
        {
            _folder.Options = original with { Path = _folder.PathOf($"edited-{_copies++}.db") };
            File.Copy(original.Path, _folder.Options.Path);
            if (TryEdit(edit))
            {
                Exception? failure = await Record.ExceptionAsync(AssertDestroyedAsync);
                Assert.True(failure is null, $"{edit}: {failure}");
            }

            File.Delete(_folder.Options.Path);
        }
    }

    private async Task AssertDestroyedAsync()
    {
        await using NodeStore store = _folder.Open();
        await _parts.DestroyAsync(store, _victim);

        string piece = Convert.ToHexString(_record.SealedPart.Span.Slice(100, 24));
        Assert.Equal(0, _folder.Number($"SELECT count(*) FROM sealed_parts WHERE instr(part, x'{piece}') > 0"));
        await store.AddAsync(_victim, Samples.Record(_victim, 8));
        Assert.Single((await store.ReadAsync(_victim)).Records);
        Assert.NotNull((await store.EvaluateAsync(_other, _otherRecord.Id)).Answer);
    }

    /// <summary>Runs an edit. Returns false if SQLite refuses it, for example because a key would exist twice.</summary>
    private bool TryEdit(string edit)
    {
        try
        {
            return _folder.Tamper(edit) > 0;
        }
        catch (SqliteException)
        {
            return false;
        }
    }

    private IEnumerable<string> Edits()
    {
        foreach ((string table, string key, string where) in s_rows)
        {
            (string Name, string Type)[] columns = [.. ColumnsOf(table)];
            foreach ((string column, string type) in columns)
            {
                string[] odd = type == "INTEGER" ? s_numbers : s_bytes;
                foreach (string value in odd.Append($"(SELECT {column} FROM {table} WHERE {key} = 2)"))
                {
                    yield return $"UPDATE {table} SET {column} = {value} WHERE {where}";
                }
            }

            yield return $"DELETE FROM {table} WHERE {where}";
            // A copied sealed part does not affect the account. <c>custodian verify</c> reports it.
            foreach (string copy in s_numbers.Append("999").Where(_ => table != "sealed_parts"))
            {
                string others = string.Join(", ", columns.Skip(1).Select(c => c.Name));
                yield return $"INSERT INTO {table} SELECT {copy}, {others} FROM {table} WHERE {where}";
            }
        }

        yield return "INSERT INTO free_slots VALUES (1, 512)";
        yield return "INSERT INTO free_slots VALUES (2, 512)";
        yield return "DELETE FROM audit WHERE account = (SELECT account FROM audit WHERE id = 1)";
    }

    private IEnumerable<(string Name, string Type)> ColumnsOf(string table)
    {
        using SqliteConnection connection = _folder.Connect();
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = $"SELECT name, type FROM pragma_table_info('{table}') ORDER BY cid";
        using SqliteDataReader reader = command.ExecuteReader();
        while (reader.Read())
        {
            yield return (reader.GetString(0), reader.GetString(1));
        }
    }

    /// <summary>
    /// Stores the victim's account 1 with record 1 in slot 1, and another account. Entries 1 and 3 of the audit log belong to the victim.
    /// </summary>
    private async Task<DatabaseOptions> FillAsync()
    {
        await using NodeStore store = _folder.Open();
        await _parts.AddAsync(store, _victim, _record);
        await _parts.AddAsync(store, _other, _otherRecord);
        await store.EvaluateAsync(_victim, _record.Id);
        await store.EvaluateAsync(_other, _otherRecord.Id);
        return _folder.Options;
    }
}
