namespace Custodian.Cli.Reporting.Warnings;

/// <summary>Names the custodians with a record that the person cannot replace. Somebody with their login may have planted it.</summary>
internal static class ForeignRecords
{
    private const string Hint =
        "first get the newest list of custodians, with custody setup. If that does not help, ask these operators to check this foreign "
        + "record and to remove it (custodian account destroy), and change the password of your login";

    /// <returns>Whether there are any.</returns>
    internal static bool Warn(Reporter reporter, CustodianSet set, AccountDescription account)
    {
        if (!account.BlockedAt.IsEmpty)
        {
            reporter.Warn(Describe(set.Nodes.Where(node => account.BlockedAt.Contains(node.Id))), Hint);
        }

        return !account.BlockedAt.IsEmpty;
    }

    /// <summary>Null if the enrolment has failed for another reason.</summary>
    internal static CommandFailedException? Explain(CustodianSet set, EnrollmentRefusedException refused)
    {
        CustodianNode[] blocked = [.. set.Participants.Where(node => refused.BlockedAt.Contains(node.Id))];
        if (blocked.Length == 0 || refused.IsOfReplacedRecord || refused.RetryAfter is not null)
        {
            return null;
        }

        string partial = refused.IsEnoughForPartialEnrolment ? "with --allow-missing, the others store it; else " : "";
        return new CommandFailedException(
            ExitCode.TooFewNodes,
            "too_few_nodes",
            $"nothing was changed: {Describe(blocked)}",
            $"{partial}run custody delete again if you have deleted your key, on the same device. Otherwise, {Hint}"
        )
        {
            Nodes = NodeReport.Lines(refused.Nodes),
        };
    }

    private static string Describe(IEnumerable<CustodianNode> nodes) =>
        "these custodians cannot store your key, because they keep an earlier enrolment of this account: "
        + NodeReport.WithOperators(nodes);
}
