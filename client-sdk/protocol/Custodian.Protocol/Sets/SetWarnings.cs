namespace Custodian.Protocol.Sets;

/// <summary>The risks of the step from a set in use to the next one. Touches no file.</summary>
internal static class SetWarnings
{
    private const string Page = "docs/operators/custodians-leave.md";

    internal static IEnumerable<Warning> Of(SetDraft former, SetDraft set)
    {
        if (HasTooManyNewNodes(former, set))
        {
            yield return new Warning(
                "too many nodes are new at once, or retired: somebody with the login of a user could enrol another key at these nodes "
                    + "alone, and apps could take it for the user's",
                "change fewer nodes at a time if you can; let all users renew their keys soon, and then close the retired nodes"
            );
        }

        int present = former.Present.Count();
        int closed = former.Present.Count(node => IsGone(set, node));
        if (closed > present - former.Threshold)
        {
            yield return new Warning(
                $"{closed} of {present} nodes are gone at once, and a recovery needs {former.Threshold}: with this set, "
                    + "no secret and no sheet gives a key back",
                $"if one of them still runs, retire it instead; see {Page}",
                IsGrave: true
            );
        }

        foreach (NodeDraft node in set.Nodes.Where(node => node.IsGone && former.Find(node) is null))
        {
            yield return new Warning(
                $"{node.Id} was not in the set, and is listed as gone now",
                "that is right for a name that was dropped earlier; check its spelling before you publish"
            );
        }

        foreach (NodeDraft node in set.Nodes.Where(node => !node.IsGone && IsGone(former, node)))
        {
            yield return new Warning(
                $"{node.Id} was gone, and is {(node.Retired ? "retired" : "present")} again because of its card",
                "if it does not run with its former database and HSM, leave the card out"
            );
        }

        foreach (NodeDraft leaver in former.Nodes.Where(node => !node.IsGone))
        {
            if (set.Find(leaver) is { IsGone: false } successor && successor.Operator != leaver.Operator)
            {
                yield return OfSuccession(leaver, successor, set);
            }
        }
    }

    private static Warning OfSuccession(NodeDraft leaver, NodeDraft successor, SetDraft set)
    {
        string passes = $"{leaver.Id} passes from {leaver.Operator} to {successor.Operator}";
        bool runsAnother = set.Nodes.Any(node => !node.IsGone && node.Id != successor.Id && node.Operator == successor.Operator);
        return runsAnother
            ? new Warning(
                $"{passes}, who runs another node of the set, and so gets a further share of each key",
                "find another successor",
                IsGrave: true
            )
            : new Warning($"{passes}, and {leaver.Operator} may keep a copy", $"the successor must rotate its keys; see {Page}");
    }

    /// <summary>
    /// Whether a key that is at the new nodes alone could win over that of a user who has not renewed: "Open cases" in protocol.md. A node
    /// that was gone counts as new. So does every retired node, because many users have no record there.
    /// </summary>
    private static bool HasTooManyNewNodes(SetDraft former, SetDraft set)
    {
        int added = set.Nodes.Count(node => !node.IsGone && (node.Retired || !IsAsked(former, node)));

        // A record at fewer nodes than the threshold counts no more than any other such record. Nobody asks a gone node for it.
        bool isUserCredible = former.Present.Count(node => IsAsked(set, node)) >= set.Threshold;
        return added >= (isUserCredible ? set.Threshold : set.LowestThreshold);
    }

    private static bool IsAsked(SetDraft set, NodeDraft node) => set.Find(node) is { IsGone: false };

    private static bool IsGone(SetDraft set, NodeDraft node) => set.Find(node) is { IsGone: true };
}
