using Custodian.Protocol.Sets;

namespace Custodian.Cli.Files;

/// <summary>Brings a set into the form in which the command and the nodes compare sets. Gone nodes come last.</summary>
internal static class SetDrafts
{
    internal static SetDraft ToDraft(this CustodianSet set) =>
        new()
        {
            Id = set.Id,
            Threshold = set.Threshold,
            MinThreshold = set.MinThreshold,
            Nodes = [.. set.Nodes.Concat(set.Gone).Select(ToDraft)],
        };

    internal static NodeDraft ToDraft(this CustodianNode node) =>
        new()
        {
            Id = node.Id,
            Region = node.Region,
            Operator = node.Operator,
            Address = node.Address,
            Retired = node.Retired,
            Pins = node.Pins,
            Authorities = node.Authorities,
        };
}
