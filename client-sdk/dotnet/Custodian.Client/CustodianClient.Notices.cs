using Custodian.Client.Notices;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client;

/// <content>The addresses at which the nodes tell the user of events (notices.md).</content>
public sealed partial class CustodianClient
{
    /// <summary>
    /// Asks every node whether it will tell the user if somebody is at their key, and at which addresses. Needs only the login, costs no
    /// attempt, and throws nothing for nodes that fail.
    /// </summary>
    /// <param name="cancellation">Cancels.</param>
    public async Task<NoticeOverview> NoticesAsync(CancellationToken cancellation = default) =>
        new(await AskNoticesAsync(NoticeFlow.ReadAsync, cancellation).ConfigureAwait(false));

    /// <summary>
    /// Adds and removes addresses at every node that sends mail. Needs only the login, and throws nothing for nodes that fail: if
    /// <see cref="NoticeOverview.Failed"/> names some, make the same change again later.
    /// </summary>
    /// <param name="change">The addresses.</param>
    /// <param name="cancellation">Cancels. Some nodes may have made the change.</param>
    public async Task<NoticeOverview> ChangeAddressesAsync(AddressChange change, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        return new(await AskNoticesAsync(server => NoticeFlow.ChangeAsync(server, change), cancellation).ConfigureAwait(false));
    }

    /// <summary>
    /// Has every node send a test mail to the user's present addresses, at most once a day. Only the mail shows that warnings arrive. Needs
    /// only the login, and throws nothing for nodes that fail. A node will write if it has a present address and no
    /// <see cref="ServerNotices.Problem"/>.
    /// </summary>
    /// <param name="cancellation">Cancels. Some nodes may send their mail.</param>
    public async Task<NoticeOverview> SendTestMailAsync(CancellationToken cancellation = default) =>
        new(await AskNoticesAsync(NoticeFlow.SendTestMailAsync, cancellation).ConfigureAwait(false));

    /// <summary>Asks all nodes at once, so that one that hangs delays no other.</summary>
    internal Task<ServerNotices[]> AskNoticesAsync(Func<NoticeServer, Task<ServerNotices>> flow, CancellationToken cancellation) =>
        CallAsync<ServerNotices[]>(progress: null, async operation =>
        {
            return [.. (await Task.WhenAll(Custodians.Nodes.Select(AskAsync)).ConfigureAwait(false)).OfType<ServerNotices>()];

            async Task<ServerNotices?> AskAsync(CustodianNode node)
            {
                Task<Reply<Wire.NoticeState>> shown = operation.GetNoticesAsync(node.Id, cancellation);
                NoticeServer server = new(
                    new ServerNotices(node.Id.Value, _core.IsOfService ? ServerRole.Service : ServerRole.Custodian),
                    () => shown,
                    (addresses, language) => operation.SetAddressesAsync(node.Id, addresses, language, cancellation),
                    () => operation.SendTestMailAsync(node.Id, cancellation)
                );
                bool hasLeft = node.Retired && !await HoldsSomethingAsync(operation, node.Id, server, cancellation).ConfigureAwait(false);
                return hasLeft ? null : await flow(server).ConfigureAwait(false);
            }
        });

    /// <summary>Whether a node answers, and has a record or a sheet of the user's. Only while it has one has an address no end.</summary>
    private static async Task<bool> HoldsSomethingAsync(Operation calls, NodeId node, NoticeServer server, CancellationToken cancellation)
    {
        ServerNotices shown = await NoticeFlow.ReadAsync(server).ConfigureAwait(false);
        if (shown.Problem != NoticeProblem.None || shown.Addresses.Any(kept => kept.Ends is null))
        {
            return shown.Problem == NoticeProblem.None;
        }

        Reply<Wire.DescribeResponse> key = await calls.DescribeAsync(node, cancellation).ConfigureAwait(false);
        Reply<Wire.SheetsResponse> sheets = await calls.Under(calls.Set.OwnId).SheetsAsync(node, cancellation).ConfigureAwait(false);
        return (key.IsAnswer && HasRecord(key.Value)) || (sheets.IsAnswer && sheets.Value.Accounts.Any(HasRecord));

        static bool HasRecord(Wire.DescribeResponse account) => account.Records.Any(record => !record.Header.IsEmpty);
    }
}
