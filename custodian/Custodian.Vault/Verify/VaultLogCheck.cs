using Custodian.Server.Log;

namespace Custodian.Vault.Service.Verify;

/// <summary>Compares the entries of a vault's log with what the database keeps of their tree.</summary>
internal static class VaultLogCheck
{
    /// <summary>Adds what is wrong to the findings. A log that cannot be read is a finding, too.</summary>
    /// <param name="follow">Gets each entry, oldest first, until one is damaged.</param>
    /// <returns>How many entries the log has.</returns>
    internal static long Run(Sql sql, List<string> findings, Action<ReadOnlyMemory<byte>>? follow = null)
    {
        long size = 0;
        try
        {
            size = VaultLogTable.Instance.ReadNewest(sql);
            Compare(sql, size, findings, follow);
        }
        catch (Exception unreadable) when (unreadable is StorageException or InvalidCastException)
        {
            findings.Add($"the log cannot be read to its end: {StorageException.WordsOf(unreadable)}");
        }

        return size;
    }

    private static void Compare(Sql sql, long size, List<string> findings, Action<ReadOnlyMemory<byte>>? follow)
    {
        TreeCheck tree = VaultLogTable.Instance.BeginCheck(sql, (where, what) => findings.Add($"the log, {where}: {what}"));
        for (long id = 1; id <= size; )
        {
            foreach (TreeEntry entry in VaultLogTable.Instance.ReadPage(sql, id))
            {
                if (entry.Id != id++ || !entry.IsAuthentic)
                {
                    findings.Add($"log entry {id - 1} is missing or damaged");
                    return;
                }

                tree.Add(entry.Id, entry.Bytes.Span);
                follow?.Invoke(entry.Bytes);
            }
        }

        tree.Finish();
    }
}
