namespace Custodian.Vault.Service.Verify;

/// <summary>Compares the suspensions with the log. An edited row could lock a person out or let a leaver in, and leave no entry.</summary>
internal sealed class SuspensionCheck
{
    /// <summary>The persons whom the entries so far leave suspended.</summary>
    private readonly HashSet<string> _logged = [];

    /// <summary>Takes the next entry of the log.</summary>
    internal void Follow(ReadOnlyMemory<byte> bytes)
    {
        if (!VaultLogEntry.TryParse(bytes, out VaultLogEntry? entry))
        {
            return;
        }

        if (entry.Act is OperatorAct.Suspended)
        {
            _logged.Add(NameOf(entry.AccountRow.Span));
        }
        else if (entry.Act is OperatorAct.Resumed or OperatorAct.Destroyed)
        {
            _logged.Remove(NameOf(entry.AccountRow.Span));
        }
    }

    /// <summary>Adds what is wrong to the findings. Call it after the last entry.</summary>
    internal void Finish(Sql sql, List<string> findings)
    {
        try
        {
            HashSet<string> stored = SuspensionColumn.Exists(sql) ? [.. SuspensionColumn.ReadAll(sql).Select(row => NameOf(row))] : [];
            findings.AddRange(stored.Except(_logged).Select(name => $"account {name}: it is suspended, but not according to the log"));
            findings.AddRange(_logged.Except(stored).Select(name => $"account {name}: the log says that it is suspended, but it is not"));
        }
        catch (Exception unreadable) when (unreadable is StorageException or InvalidCastException)
        {
            findings.Add($"the suspensions cannot be read: {StorageException.WordsOf(unreadable)}");
        }
    }

    private static string NameOf(ReadOnlySpan<byte> row) => Convert.ToHexStringLower(row[..8]);
}
