namespace Custodian.Node.Verify;

/// <summary>Prints the progress and the findings of a database verification.</summary>
internal static class VerificationText
{
    internal static VerificationProgress Progress { get; } =
        new(line => Console.Error.WriteLine($"custodian: {line}"), TimeProvider.System);

    internal static void Write(VerificationReport report, TextWriter text)
    {
        foreach (Finding finding in report.Findings)
        {
            text.WriteLine($"{finding.Part}{Prefixed(" account ", finding.Account)}{Prefixed(" ", finding.Record)}: {finding.What}");
        }

        if (report.FindingCount > report.Findings.Count)
        {
            text.WriteLine($"and {report.FindingCount - report.Findings.Count} more");
        }

        foreach (string next in report.Advised.Select(f => f.Next).Distinct())
        {
            text.WriteLine($"next: {next}");
        }

        text.WriteLine(
            $"checked {report.Accounts} accounts, {report.Records} sound records, {report.AuditEntries} audit entries, {report.FreeSlots} free slots"
                + (report.SealedParts > 0 ? $"; the HSM opened {report.SealedParts} sealed parts" : "")
        );
        text.WriteLine(report.IsSound ? "sound" : $"NOT SOUND: {report.FindingCount} findings");
    }

    private static string Prefixed(string prefix, string? name) => name is null ? "" : prefix + name;
}
