namespace Custodian.Cli.Reporting.Warnings;

/// <summary>Warns of a record's custodians that have left the set, are not in it, or have no attempt left.</summary>
internal static class RenewalWarnings
{
    internal const string OutdatedSet =
        "this device's list of custodians is older than your key's last change: run custody setup again, or get the set file again";

    private const string Renew = "custody renew gives the key to all present custodians again; your secret stays";

    /// <returns>Whether the person should do something.</returns>
    internal static bool Warn(Reporter reporter, CustodianSet set, AccountDescription account)
    {
        if (!account.UnknownNodes.IsEmpty)
        {
            reporter.Warn($"your key is also with {NodeReport.Join(account.UnknownNodes)}, which this device does not know", OutdatedSet);
            return true;
        }

        ImmutableArray<NodeId> participants = account.Record?.Participants ?? [];
        (string What, NodeId[] Nodes)[] troubles =
        [
            ("custodians of your key have closed", [.. set.Gone.Select(node => node.Id).Intersect(participants)]),
            (
                "custodians of your key are leaving",
                [.. set.Nodes.Where(node => node.Retired).Select(node => node.Id).Intersect(participants)]
            ),
            ("custodians have no attempt left for your key", account.AttemptsLeft > 0 ? [.. account.ExhaustedAt] : []),
        ];
        foreach ((string what, NodeId[] nodes) in troubles.Where(trouble => trouble.Nodes.Length > 0))
        {
            reporter.Warn($"these {what}: {NodeReport.Join(nodes)}", Renew);
        }

        return ForeignRecords.Warn(reporter, set, account) || troubles.Any(trouble => trouble.Nodes.Length > 0);
    }

    /// <summary>The same after a recovery. An older record must not be renewed, so it gets no such advice.</summary>
    internal static void Warn(Reporter reporter, CustodianSet set, AccountDescription account, RecoverResult recovered)
    {
        if (!recovered.IsOlderRecord && account.Record?.Id == recovered.Record.Id)
        {
            Warn(reporter, set, account);
        }
    }

    /// <summary>Follows a number of attempts that not every custodian has.</summary>
    internal static string ButNoneAt(AccountDescription account) =>
        account.ExhaustedAt.IsEmpty ? "" : $", but none at {NodeReport.Join(account.ExhaustedAt)}";
}
