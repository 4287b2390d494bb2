namespace Custodian.Node.Verify;

/// <summary>Finds rows that belong to nothing, and free slots that are not empty.</summary>
internal sealed class OrphanRowCheck(Sql sql, VerificationReport report)
{
    internal void Run()
    {
        report.FreeSlots = sql.Number("SELECT count(*) FROM free_slots");
        Records("NOT EXISTS (SELECT 1 FROM accounts a WHERE a.id = r.account)", "the record row belongs to no account");
        Records("NOT EXISTS (SELECT 1 FROM sealed_parts s WHERE s.slot = r.slot)", "the record's sealed part is gone");
        Records(
            "EXISTS (SELECT 1 FROM free_slots f WHERE f.slot = r.slot)",
            "the record's sealed part lies in a slot that is listed as free"
        );
        Records("NOT EXISTS (SELECT 1 FROM bodies b WHERE b.id = r.id)", "the record's body is gone");
        Keys("slot", "SELECT slot FROM records GROUP BY slot HAVING count(*) > 1", "two record rows point to the same sealed part");
        Keys(
            "body",
            "SELECT id FROM bodies b WHERE NOT EXISTS (SELECT 1 FROM records r WHERE r.id = b.id)",
            "the body belongs to no record"
        );
        Keys(
            "slot",
            "SELECT slot FROM sealed_parts EXCEPT SELECT slot FROM records EXCEPT SELECT slot FROM free_slots",
            "the sealed part belongs to no record, and its slot is not listed as free: if its record was destroyed, its key material is still here"
        );
        CheckFreeSlots();
    }

    private void CheckFreeSlots()
    {
        const string Page = """
            SELECT f.slot, f.size, s.part FROM free_slots f LEFT JOIN sealed_parts s ON s.slot = f.slot
            WHERE f.slot >= ?1 ORDER BY f.slot LIMIT 1000
            """;
        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            next = null;
            using Rows found = sql.Query(Page, from);
            while (found.Read())
            {
                next = RowKeys.After(found.Number(0));
                if (
                    found.IsNull(2)
                    || (found.Blob(2) is var part && (part.Length != found.Number(1) || part.AsSpan().ContainsAnyExcept((byte)0)))
                )
                {
                    Add(
                        "slot",
                        $"slot {found.Number(0)}",
                        "the slot is listed as free and is not zeros of its size: destroyed key material may be here"
                    );
                }
            }
        }
    }

    private void Records(string condition, string what) =>
        sql.ForEach($"SELECT record_id FROM records r WHERE {condition}", found =>
            Add("record", Convert.ToHexStringLower(found.Blob(0)), what)
        );

    private void Keys(string part, string text, string what) => sql.ForEach(text, found => Add(part, $"{part} {found.Number(0)}", what));

    private void Add(string part, string name, string what) => report.Add(new Finding(part, null, name, what, FindingAdvice.Stray));
}
