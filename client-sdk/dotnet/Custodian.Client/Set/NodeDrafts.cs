using Custodian.Protocol.Sets;

namespace Custodian.Client.Set;

/// <summary>Turns the nodes of a set into drafts, and the drafts of a checked set into nodes.</summary>
internal static class NodeDrafts
{
    internal static NodeDraft Of(CustodianNode node) =>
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

    internal static CustodianNode ToNode(this NodeDraft draft) =>
        new()
        {
            Id = draft.Id!.Value,
            Region = draft.Region!,
            Operator = draft.Operator!,
            Address = draft.Address!,
            Retired = draft.Retired,
            Pins = draft.Pins,
            Authorities = draft.Authorities,
        };

    /// <summary>The same for whoever uses the SDK.</summary>
    internal static SetMistake ToMistake(this SetFault fault) => new(fault.Field, fault.Problem);
}
