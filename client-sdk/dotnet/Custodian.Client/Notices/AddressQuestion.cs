namespace Custodian.Client;

/// <summary>A question for the user: shall these custodians get these addresses?</summary>
public sealed class AddressQuestion
{
    private AddressQuestion(NoticeAddress[] addresses, NodeId[] nodes) => (Addresses, Nodes) = (addresses, nodes);

    /// <summary>Those that the other servers agree on. If there are none, let the user type one.</summary>
    public IReadOnlyList<NoticeAddress> Addresses { get; }

    /// <summary>The custodians that send mail, and have no address.</summary>
    public IReadOnlyList<NodeId> Nodes { get; }

    /// <summary>The user will often confirm without reading. So an address needs two servers, and most of those that have any.</summary>
    /// <param name="servers">What each server shows.</param>
    /// <param name="keeping">The custodians that should have an address.</param>
    internal static AddressQuestion? Of(IReadOnlyList<ServerNotices> servers, IEnumerable<NodeId> keeping)
    {
        var lacking = servers.Where(server => server is { Role: ServerRole.Custodian, SendsMail: true } && !server.Present.Any());
        NodeId[] nodes = [.. lacking.Select(server => NodeId.Parse(server.Name)).Intersect(keeping)];
        int having = servers.Count(server => server.Present.Any());
        int needed = Math.Max(2, (having / 2) + 1);
        var agreed = servers.SelectMany(server => server.Present).GroupBy(address => address).Where(same => same.Count() >= needed);
        return nodes.Length > 0 && having > 0 ? new([.. agreed.Select(same => same.Key).Take(AddressForm.MostPresent)], nodes) : null;
    }
}
