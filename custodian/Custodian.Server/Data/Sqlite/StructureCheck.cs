using System.Globalization;

namespace Custodian.Server.Data.Sqlite;

/// <summary>SQLite's own check of a database file, for a node and for a vault.</summary>
internal static class StructureCheck
{
    private const int MostDamage = 100;

    /// <param name="damaged">Gets each kind of damage that SQLite describes, 100 at most.</param>
    /// <param name="unused">Gets a text about pages that hold nothing, if there are any.</param>
    /// <exception cref="StorageException">SQLite cannot go on. The damage up to there was reported.</exception>
    internal static void Run(SqliteFile sql, Action<string> damaged, Action<string> unused)
    {
        // SQLite reports each unused page before it checks the rows. The limit leaves room for damage behind all of them.
        long limit = sql.Number("PRAGMA page_count") + MostDamage;
        using Rows found = sql.Query(string.Create(CultureInfo.InvariantCulture, $"PRAGMA integrity_check({limit})"));
        (int damages, long pages) = (0, 0);
        while (damages < MostDamage && found.Read())
        {
            foreach (
                string line in found
                    .Text(0)
                    .Split('\n')
                    .Where(line => line != "ok" && !line.StartsWith("*** in ", StringComparison.Ordinal))
            )
            {
                if (line.EndsWith(": never used", StringComparison.Ordinal))
                {
                    pages++;
                }
                else if (damages++ < MostDamage)
                {
                    damaged(line);
                }
            }
        }

        if (pages > 0)
        {
            unused(string.Create(CultureInfo.InvariantCulture, $"{pages} pages of the file hold nothing and take up space"));
        }
    }
}
