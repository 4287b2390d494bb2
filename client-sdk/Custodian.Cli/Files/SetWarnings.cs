namespace Custodian.Cli.Files;

/// <summary>The risks of the step from a set in use to the next one. Touches no file.</summary>
internal static class SetWarnings
{
    private const string Page = "docs/operators/custodians-leave.md";

    internal static IEnumerable<Warning> Of(CustodianSet former, CustodianSet set)
    {
        if (HasTooManyNewNodes(former, set))
        {
            yield return new Warning(
                "too many nodes are new at once: somebody with the login of a user could enrol another key at these nodes alone, and apps "
                    + "could take it for the user's",
                "add fewer nodes, and let all users renew their keys before you add more"
            );
        }

        int closed = former.Participants.Count(node => Has(set.Gone, node));
        if (closed > former.Participants.Length - former.Threshold)
        {
            yield return new Warning(
                $"{closed} of {former.Participants.Length} nodes are gone at once, and a recovery needs {former.Threshold}: with this set, "
                    + "no secret and no sheet gives a key back",
                $"if one of them still runs, retire it instead; see {Page}"
            );
        }

        foreach (CustodianNode node in set.Gone.Where(node => !Has(former.Nodes, node) && !Has(former.Gone, node)))
        {
            yield return new Warning(
                $"{node.Id} was not in the set, and is listed as gone now",
                "that is right for a name that was dropped earlier; check its spelling before you publish"
            );
        }

        foreach (CustodianNode node in set.Nodes.Where(node => Has(former.Gone, node)))
        {
            yield return new Warning(
                $"{node.Id} was gone, and is {(node.Retired ? "retired" : "present")} again because of its card",
                "if it does not run with its former database and HSM, leave the card out"
            );
        }

        foreach (CustodianNode leaver in former.Nodes)
        {
            if (set.TryGetNode(leaver.Id, out CustodianNode? successor) && successor.Operator != leaver.Operator)
            {
                yield return OfSuccession(leaver, successor, set);
            }
        }
    }

    private static Warning OfSuccession(CustodianNode leaver, CustodianNode successor, CustodianSet set)
    {
        string passes = $"{leaver.Id} passes from {leaver.Operator} to {successor.Operator}";
        bool runsAnother = set.Nodes.Any(node => node.Id != successor.Id && node.Operator == successor.Operator);
        return runsAnother
            ? new Warning($"{passes}, who runs another node of the set, and so gets a further share of each key", "find another successor")
            : new Warning($"{passes}, and {leaver.Operator} may keep a copy", $"the successor must rotate its keys; see {Page}");
    }

    /// <summary>
    /// Whether a key that is at the new nodes alone could win over that of a user who has not renewed: "Open cases" in protocol.md. A node
    /// that was gone counts as new.
    /// </summary>
    private static bool HasTooManyNewNodes(CustodianSet former, CustodianSet set)
    {
        int added = set.Participants.Count(node => !Has(former.Nodes, node));

        // A record at fewer nodes than the threshold counts no more than any other such record. Nobody asks a gone node for it.
        bool isUserCredible = former.Participants.Count(node => Has(set.Nodes, node)) >= set.Threshold;
        return added >= (isUserCredible ? set.Threshold : set.MinThreshold);
    }

    private static bool Has(ImmutableArray<CustodianNode> nodes, CustodianNode node) => nodes.Any(one => one.Id == node.Id);
}
