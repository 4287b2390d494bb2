namespace Custodian.Client;

/// <summary>Which servers will tell the user if somebody is at their key or vault (notices.md).</summary>
public sealed class NoticeOverview
{
    internal NoticeOverview(IEnumerable<ServerNotices> servers)
    {
        Servers = [.. servers];
        Failed = [.. Servers.Where(server => server.Problem != NoticeProblem.None)];
    }

    /// <summary>
    /// The custodians, the service's nodes and the vault, in this order. A retired node is here only if it answers, and holds something of
    /// the user's.
    /// </summary>
    public IReadOnlyList<ServerNotices> Servers { get; }

    /// <summary>The servers with a problem. A change is complete if there are none.</summary>
    public IReadOnlyList<ServerNotices> Failed { get; }
}
