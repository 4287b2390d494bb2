namespace Custodian.Node.Commands;

/// <summary>What a node tells the person who makes a set file or a deployment. It holds nothing secret.</summary>
/// <param name="Sets">The sets that the node serves.</param>
/// <param name="Node">The entry, as a set file has it.</param>
/// <param name="Ca">PEM certificates for the entry's <c>ca_file</c>.</param>
/// <param name="LogKeys">What <c>log keys --json</c> prints. Null on a card for <c>custody set make</c>.</param>
internal sealed record NodeCard(IReadOnlyList<string> Sets, NodeCard.Entry Node, string? Ca, Dictionary<string, string[]>? LogKeys)
{
    internal sealed record Entry(string NodeId, string Region, string Operator, string Address, IReadOnlyList<string>? SpkiSha256);

    internal static Option<string> RegionOption() => new("--region") { Description = "the region of the node, such as eu-west" };

    internal static Option<string> OperatorOption() =>
        new("--operator") { Description = "the operator of the node; use the same name on all your nodes" };

    internal static void Print(NodeConfiguration configuration, string region, string name, CardOptions.Reach reach, string[]? keys) =>
        reach.Print(
            new NodeCard(
                [.. configuration.Sets.Select(set => set.Value)],
                new Entry(configuration.Name, region, name, reach.Address, reach.Pins),
                reach.Ca,
                keys is null ? null : new() { [configuration.Name] = keys }
            )
        );
}
