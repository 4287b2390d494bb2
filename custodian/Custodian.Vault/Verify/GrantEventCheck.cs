using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Verify;

/// <summary>Compares the grants with the events that their readers get. A reader who lacks an event never learns of a withdrawal.</summary>
internal static class GrantEventCheck
{
    /// <summary>The rows that are wrong, and what they are called.</summary>
    private static readonly (string Rows, string Name)[] Faults =
    [
        ($"grants AS kept WHERE {Lacks(GrantEventKind.Granted)}", "grants that their readers were not told of"),
        (
            $"grants AS kept WHERE withdrawn_counter <> 0 AND {Lacks(GrantEventKind.Withdrawn)}",
            "withdrawals that their readers were not told of"
        ),
        ($"ended_grants AS kept WHERE {Lacks(GrantEventKind.OwnerDeleted)}", "grants of deleted accounts whose readers were not told so"),
        (
            """
            grant_events AS told WHERE NOT EXISTS (SELECT 1 FROM grants WHERE hash = told.hash)
            AND NOT EXISTS (SELECT 1 FROM ended_grants WHERE hash = told.hash)
            """,
            "events whose grants are missing"
        ),
        ("grant_events JOIN readers ON readers.id = reader WHERE number > newest", "events beyond their readers' newest numbers"),
    ];

    /// <summary>Adds what is wrong to the findings. Tables that cannot be read are a finding, too.</summary>
    internal static void Run(Sql sql, List<string> findings)
    {
        if (sql.SchemaVersion < VaultSchema.WithGrantEvents)
        {
            return;
        }

        try
        {
            foreach ((string rows, string name) in Faults)
            {
                if (sql.Number($"SELECT count(*) FROM {rows}") is > 0 and var count)
                {
                    findings.Add($"{name}: {count}");
                }
            }
        }
        catch (StorageException unreadable)
        {
            findings.Add($"the events of grants cannot be read: {StorageException.WordsOf(unreadable)}");
        }
    }

    private static string Lacks(GrantEventKind kind) =>
        $"""
            NOT EXISTS (
              SELECT 1 FROM grant_events AS told
              WHERE hash = kept.hash AND kind = {(int)kind} AND (SELECT row FROM readers WHERE id = told.reader) = kept.reader
            )
            """;
}
