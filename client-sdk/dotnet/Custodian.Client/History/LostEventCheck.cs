using Custodian.Protocol.Log;

namespace Custodian.Client.History;

/// <summary>Compares a node's log with what the node showed before. Pure.</summary>
internal static class LostEventCheck
{
    /// <summary>A node may show a slightly older checkpoint than the last time, because more nodes have signed it.</summary>
    private static readonly TimeSpan s_lag = TimeSpan.FromMinutes(1);

    /// <summary>Whether the log has the newest entry that was shown before. The chain covers all entries before that one.</summary>
    /// <param name="log">The log as the node shows it now. If it is not in order, that is another fault, and this is true.</param>
    /// <param name="before">The log as the node showed it before.</param>
    /// <param name="now">The time.</param>
    internal static bool IsContinued(AccountLog log, AccountLog before, DateTimeOffset now)
    {
        if (!log.TryRead([], out ImmutableArray<AuditEntry>? entries, out _))
        {
            return true;
        }

        foreach (PlacedEntry placed in before.Entries)
        {
            if (AuditEntry.TryParse(placed.Bytes, out AuditEntry? known) && known.Ms <= (now - s_lag).ToUnixTimeMilliseconds())
            {
                return log.Entries.Any(entry => entry.Index == placed.Index && entry.Bytes.Span.SequenceEqual(placed.Bytes.Span))
                    || (log.Entries.All(entry => entry.Index > placed.Index) && MayHaveOlder(entries.Value, known));
            }
        }

        return true;
    }

    /// <summary>Whether older entries of the same row were left out, because there are too many.</summary>
    private static bool MayHaveOlder(ImmutableArray<AuditEntry> entries, AuditEntry known) =>
        !entries.IsEmpty && entries[^1].Links is not { Previous: 0 } && entries[^1].AccountRow.Span.SequenceEqual(known.AccountRow.Span);
}
