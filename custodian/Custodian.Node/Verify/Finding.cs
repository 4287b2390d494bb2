namespace Custodian.Node.Verify;

/// <summary>Something that others than the node changed.</summary>
/// <param name="Part">The place: <c>file</c>, <c>schema</c>, <c>account</c>, <c>record</c>, <c>audit</c>, <c>slot</c>, <c>body</c>,
/// <c>sheet</c> or <c>key</c>.</param>
/// <param name="Account">The first eight bytes of the account row's name, in hexadecimal. Null if it does not concern a single
/// account.</param>
/// <param name="Record">The record_id in hexadecimal, or the key of another row. Null if it does not concern a single row.</param>
/// <param name="Next">The advice for the operator.</param>
internal sealed record Finding(string Part, string? Account, string? Record, string What, string Next)
{
    /// <summary>
    /// Whether all records could still be counted, because no record depends on the changed data and nothing was left unchecked.
    /// </summary>
    internal bool AreCountsReliable =>
        Next is FindingAdvice.Unused or FindingAdvice.Sheet
        || (Part, Next) is ("slot" or "body", FindingAdvice.Stray) or ("audit", FindingAdvice.Audit) or ("key", FindingAdvice.Key);
}

/// <summary>The result of a verification.</summary>
internal sealed class VerificationReport
{
    /// <summary>Further findings of the same part are only counted. So a damaged log hides no damaged account.</summary>
    internal const int MostListed = 1000;

    private readonly List<Finding> _findings = [];
    private readonly Dictionary<string, int> _listed = [];

    internal long Accounts { get; set; }

    internal long Records { get; set; }

    internal long AuditEntries { get; set; }

    internal long FreeSlots { get; set; }

    /// <summary>How many authentic records are under which keys.</summary>
    internal Dictionary<BlobVersions, long> RecordsUnder { get; } = [];

    /// <summary>Authentic records whose sealed part names no key.</summary>
    internal long UnreadableRecords { get; set; }

    /// <summary>How many sealed parts the HSM opened. 0 if it was not asked.</summary>
    internal long SealedParts { get; set; }

    /// <summary>Whether another database than the node's own was checked, such as a backup.</summary>
    internal bool IsOfCopy { get; set; }

    internal IReadOnlyList<Finding> Findings => _findings;

    /// <summary>The findings as the operator gets them. The usual advice would change a healthy node because of a damaged copy.</summary>
    internal IEnumerable<Finding> Advised =>
        IsOfCopy ? _findings.Select(finding => finding with { Next = FindingAdvice.ForCopy(finding.Next) }) : _findings;

    /// <summary>The number of all findings, also of those that are not listed.</summary>
    internal long FindingCount { get; private set; }

    internal bool IsSound => FindingCount == 0;

    /// <summary>Whether nothing was found in the audit log.</summary>
    internal bool IsLogSound { get; private set; } = true;

    /// <summary>Whether the counts show everything that is under this key in spite of the findings.</summary>
    internal bool AreCountsReliableFor(string label) =>
        FindingCount == Findings.Count && Findings.All(f => f.AreCountsReliable && f.Record != label);

    internal void Add(Finding finding)
    {
        FindingCount++;
        IsLogSound &= finding.Part != "audit";
        if ((_listed[finding.Part] = _listed.GetValueOrDefault(finding.Part) + 1) <= MostListed)
        {
            _findings.Add(finding);
        }
    }
}

/// <summary>Advice for each kind of finding.</summary>
internal static class FindingAdvice
{
    internal const string Account =
        "the node refuses every call for this account, and serves the others; keep a copy of the database for the investigation, then destroy "
        + "the account here ('custodian account destroy --tampered', it needs the user's issuer and subject) so that the user can enrol again, "
        + "or restore a backup, which takes every account back to the backup's time";

    internal const string Sheet =
        "the recovery sheet may not open at this node; ask who could write to this file; the node writes the row again when the owner stops "
        + "the sheet, or when you run 'custodian account show' with the sheet's --set";

    internal const string Key =
        "the node refuses to evaluate these records, and serves the others; restore the key from the HSM's backup, or import a TPM's "
        + "newest clone file; if it was retired on purpose, "
        + "these records are lost at this node, and their users must enrol again; if somebody edited rows to name it, restore a backup";

    internal const string KeyList =
        "stored data still opens, but 'custodian serve' uses no unlisted keys for new data; find out who could write to this file, and "
        + "restore the newest backup that verifies, or run 'custodian keys adopt' for each key that you know is the node's";

    internal const string Audit =
        "entries of the log may be missing; keep a copy of the database for the investigation, and ask who could write to this file; if the "
        + "node does not sign its log any more, back it up, and restore that backup with --with-findings";

    internal const string File =
        "the file is damaged: stop the node, check the disk, and restore the newest backup that verifies with 'custodian restore'";

    internal const string Unused =
        "this harms nothing if there are no other findings in the file; such pages stay if a damaged log is mended while the disk is nearly "
        + "full";

    internal const string Schema =
        "somebody changed the tables, so the node does not serve; find out who did it, and restore the newest backup that verifies";

    internal const string Stray =
        "the node does not use it; keep a copy of the database for the investigation, and ask who could write to this file";

    internal static string ForCopy(string advice) =>
        advice switch
        {
            Unused => Unused,
            Key => "if this key was retired on purpose, use a newer copy; otherwise restore the key from the HSM's backup, or import a "
                + "TPM's newest clone file",
            _ => StorageException.AdviceForCopy,
        };
}
