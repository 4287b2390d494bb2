using System.Text.Json;
using Microsoft.Data.Sqlite;

namespace ExampleBank;

/// <summary>An account that the bank has opened. Of the customer's items, it keeps only the name.</summary>
public sealed record Account(long Number, string Name, ReleasedAnswer Answer);

/// <summary>Something that happened to a grant.</summary>
public sealed record Change(GrantChange Kind, DateTimeOffset Time);

/// <summary>The bank's database. Each method is one transaction, and can be repeated. Several processes can use it at once.</summary>
public sealed class Ledger
{
    private const string Schema = """
        CREATE TABLE IF NOT EXISTS news (one INTEGER PRIMARY KEY CHECK (one = 1), cursor TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS answers (id TEXT PRIMARY KEY, reference TEXT NOT NULL, time INTEGER NOT NULL, sealed TEXT NOT NULL);
        CREATE INDEX IF NOT EXISTS answers_by_reference ON answers (reference);
        CREATE INDEX IF NOT EXISTS answers_by_time ON answers (time);
        CREATE TABLE IF NOT EXISTS changes (id TEXT PRIMARY KEY, grant_hash TEXT NOT NULL, time INTEGER NOT NULL, kind TEXT NOT NULL);
        CREATE INDEX IF NOT EXISTS changes_by_grant ON changes (grant_hash);
        CREATE TABLE IF NOT EXISTS accounts (number INTEGER PRIMARY KEY, reference TEXT NOT NULL UNIQUE, name TEXT NOT NULL, answer TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS receipts (grant_hash TEXT PRIMARY KEY, item TEXT NOT NULL, is_outdated INTEGER NOT NULL, receipt TEXT NOT NULL);
        CREATE INDEX IF NOT EXISTS outdated_receipts ON receipts (grant_hash) WHERE is_outdated;
        """;

    /// <summary>Far longer than a visitor's cookie lasts.</summary>
    private static readonly TimeSpan SealedAnswersLastFor = TimeSpan.FromDays(30);

    private readonly string _file;

    private Ledger(string file) => _file = file;

    public static Ledger Open(string folder)
    {
        _ = OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(folder)
            : Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        var ledger = new Ledger(Path.Combine(folder, "bank.db"));
        using var sql = new Sql(ledger._file);
        sql.Run("PRAGMA journal_mode = WAL");
        sql.InTransaction(() => sql.Run(Schema));
        return ledger;
    }

    /// <summary>The place in the vault's events up to which everything is stored; null at first.</summary>
    public string? ReadCursor() => Read("SELECT cursor FROM news", row => row.GetString(0)).SingleOrDefault();

    /// <summary>
    /// Stores a page together with its cursor, so a crash loses no event. A slower process may set the cursor back. Then events come again,
    /// and their ids drop them.
    /// </summary>
    public void Store(BusinessNews news, DateTimeOffset now) =>
        Write(sql =>
        {
            foreach (AnswerArrived answer in news.Events.OfType<AnswerArrived>())
            {
                sql.Run(
                    "INSERT OR IGNORE INTO answers VALUES ($1, $2, $3, $4)",
                    answer.Id,
                    answer.Reference,
                    Ms(answer.Time),
                    answer.Answer.Text
                );
            }

            foreach (GrantChanged changed in news.Events.OfType<GrantChanged>())
            {
                int added = sql.Run(
                    "INSERT OR IGNORE INTO changes VALUES ($1, $2, $3, $4)",
                    changed.Id,
                    changed.Grant,
                    Ms(changed.Time),
                    $"{changed.Change}"
                );
                if (added == 1 && changed.Change == GrantChange.Withdrawn)
                {
                    sql.Run("UPDATE receipts SET is_outdated = 1 WHERE grant_hash = $1", changed.Grant);
                }
            }

            sql.Run("DELETE FROM answers WHERE time < $1", Ms(now - SealedAnswersLastFor));
            sql.Run("INSERT OR REPLACE INTO news VALUES (1, $1)", news.Cursor);
        });

    public List<SealedAnswer> AnswersTo(string reference) =>
        Read("SELECT sealed FROM answers WHERE reference = $1 ORDER BY rowid", row => new SealedAnswer(row.GetString(0)), reference);

    /// <summary>Opens an account together with the receipts of its items, so none lacks its proof. A reference opens one account.</summary>
    public void OpenAccount(string name, ReleasedAnswer answer, IReadOnlyList<string> receipts) =>
        Write(sql =>
        {
            const string AddAccount = "INSERT OR IGNORE INTO accounts VALUES (NULL, $1, $2, $3)";
            if (sql.Run(AddAccount, answer.Reference, name, JsonSerializer.Serialize(answer)) == 0)
            {
                return;
            }

            foreach ((ReleasedItem item, string receipt) in answer.Items.Zip(receipts))
            {
                // An event may have brought a withdrawal since the receipt was made.
                sql.Run(
                    "INSERT INTO receipts VALUES ($1, $2, EXISTS (SELECT 1 FROM changes WHERE grant_hash = $1 AND kind = $4), $3)",
                    item.Grant,
                    JsonSerializer.Serialize(item),
                    receipt,
                    $"{GrantChange.Withdrawn}"
                );
            }
        });

    public Account? FindAccount(string reference) => ReadAccounts("WHERE reference = $1", reference).SingleOrDefault();

    public Account? FindAccount(long number) => ReadAccounts("WHERE number = $1", number).SingleOrDefault();

    /// <summary>The newest accounts below a number.</summary>
    public List<Account> ListAccounts(long before, int count) =>
        ReadAccounts("WHERE number < $1 ORDER BY number DESC LIMIT $2", before, count);

    public List<Change> ChangesOf(ReleasedItem item) =>
        Read(
            "SELECT kind, time FROM changes WHERE grant_hash = $1 ORDER BY time, rowid",
            row => new Change(Enum.Parse<GrantChange>(row.GetString(0)), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1))),
            item.Grant
        );

    public string ReceiptOf(ReleasedItem item) =>
        Read("SELECT receipt FROM receipts WHERE grant_hash = $1", row => row.GetString(0), item.Grant).Single();

    /// <summary>Some of the items whose stored receipt lacks a withdrawal.</summary>
    public List<ReleasedItem> ListOutdatedReceipts() =>
        Read("SELECT item FROM receipts WHERE is_outdated LIMIT 100", row => JsonSerializer.Deserialize<ReleasedItem>(row.GetString(0))!);

    /// <param name="receipt">The receipt with the withdrawal; null to keep the stored one, because the vault has no better one.</param>
    public void RenewReceipt(ReleasedItem item, string? receipt) =>
        Write(sql =>
            sql.Run("UPDATE receipts SET is_outdated = 0, receipt = coalesce($2, receipt) WHERE grant_hash = $1", item.Grant, receipt)
        );

    private static long Ms(DateTimeOffset time) => time.ToUnixTimeMilliseconds();

    private List<Account> ReadAccounts(string condition, params object[] values) =>
        Read(
            $"SELECT number, name, answer FROM accounts {condition}",
            row => new Account(row.GetInt64(0), row.GetString(1), JsonSerializer.Deserialize<ReleasedAnswer>(row.GetString(2))!),
            values
        );

    private List<T> Read<T>(string query, Func<SqliteDataReader, T> read, params object[] values)
    {
        using var sql = new Sql(_file);
        return sql.Read(query, read, values);
    }

    private void Write(Action<Sql> write)
    {
        using var sql = new Sql(_file);
        sql.InTransaction(() => write(sql));
    }
}
