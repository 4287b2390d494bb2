using Custodian.Node.Tests.Storage;

namespace Custodian.Node.Tests.Postgres;

/// <summary>Queries sort rows by their keys, so a new key must be above all others, whatever the clock says.</summary>
[Trait("Stage", "node")]
public sealed class RisingKeyTests : IDisposable
{
    /// <summary>How a replica of version 1.7 chooses a key.</summary>
    private const string Released = "(SELECT coalesce(max(id), 0) + 1 FROM bodies)";

    private readonly StoreFolder _folder = new(isShared: true);

    /// <param name="first">The key of a row that was written before the clock jumped, forwards or backwards.</param>
    [Theory]
    [InlineData(1L)]
    [InlineData(1_000_000_000_000_000)]
    [InlineData(90_000_000_000_000_000)]
    public void NewKeys_AfterAJumpOfTheClockAndBesideAnOlderReplica_KeepTheOrderOfWriting(long first)
    {
        using Sql sql = _folder.Options.OpenWriter();
        string rising = RowKeys.Rising(sql, "bodies");
        string merged = RowKeys.New(("records", "id"), ("bodies", "id"), RowKeys.Floor(sql));
        string[] keys = [$"{first}", Released, rising, rising, Released, merged, merged, Released, rising];

        sql.InTransaction(() =>
        {
            foreach ((int place, string key) in keys.Index())
            {
                sql.Write($"INSERT INTO bodies (id, body) VALUES ({key}, ?1)", new byte[place]);
            }
        });

        List<int> order = sql.ReadAll("SELECT body FROM bodies ORDER BY id", found => found.Blob(0).Length);
        Assert.Equal(Enumerable.Range(0, keys.Length), order);
    }

    public void Dispose() => _folder.Dispose();
}
