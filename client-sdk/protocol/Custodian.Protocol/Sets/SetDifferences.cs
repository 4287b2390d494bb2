namespace Custodian.Protocol.Sets;

/// <summary>Tells somebody who must agree to a set what it changes. The lines have texts from the file. Pure.</summary>
internal static class SetDifferences
{
    internal static IEnumerable<string> Between(SetDraft former, SetDraft set)
    {
        string?[] lines =
        [
            Changed("the set_id", former.Id, set.Id),
            Changed("the threshold", Share(former), Share(set)),
            Changed("min_threshold", former.LowestThreshold, set.LowestThreshold),
            .. set.Nodes.SelectMany(node => former.Find(node) is { } known ? OfNode(known, node) : [OfStanding(node)]),
            .. former.Nodes.Where(node => set.Find(node) is null).Select(node => $"{Describe(node)} is dropped from the file"),
        ];
        return lines.OfType<string>();
    }

    /// <summary>The threshold and the present nodes.</summary>
    internal static IEnumerable<string> Describe(SetDraft set) =>
        set.Present.Select(node => $"- {Describe(node)}").Prepend($"the set {set.Id} needs {Share(set)} nodes:");

    /// <summary>The file's author can claim any operator, so the address stands beside it.</summary>
    internal static string Describe(NodeDraft node) =>
        node.IsGone ? $"{node.Id} of {node.Operator}" : $"{node.Id} at {AddressOf(node)} ({node.Operator})";

    private static string?[] OfNode(NodeDraft former, NodeDraft node)
    {
        string? standing = (former.Retired, former.IsGone) == (node.Retired, node.IsGone) ? null : OfStanding(node);
        if (former.IsGone || node.IsGone)
        {
            return [standing];
        }

        return
        [
            standing,
            Changed($"the address of {node.Id}", AddressOf(former), AddressOf(node)),
            Changed($"the operator of {node.Id}", former.Operator, node.Operator),
            Changed($"the region of {node.Id}", former.Region, node.Region),
            node.HasTrustOf(former) ? null : $"{node.Id} gets other pins or root certificates",
        ];
    }

    private static string OfStanding(NodeDraft node) =>
        node.IsGone ? $"{Describe(node)} is gone"
        : node.Retired ? $"{Describe(node)} is retired"
        : $"{Describe(node)} joins";

    /// <summary>In ASCII, because letters of other alphabets can look like a known name.</summary>
    private static string AddressOf(NodeDraft node) =>
        $"{(node.Address!.HostNameType == UriHostNameType.IPv6 ? node.Address.Host : node.Address.IdnHost)}:{node.Address.Port}";

    private static string Share(SetDraft set) => $"{set.Threshold} of {set.Present.Count()}";

    private static string? Changed(string what, object? former, object? now) =>
        Equals(former, now) ? null : $"{what} changes from {former} to {now}";
}
