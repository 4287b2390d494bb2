using Custodian.Client;
using Custodian.Client.Notices;
using Custodian.Client.Transport;
using Custodian.Vault.Transport;
using NoticeState = Custodian.Protocol.Wire.NoticeState;

namespace Custodian.Vault.Flows;

/// <summary>Runs a step of <see cref="NoticeFlow"/> at all of a user's servers at once (notices.md).</summary>
internal static class UserNoticesFlow
{
    internal static async Task<NoticeOverview> RunAsync(
        UserServers servers,
        Func<NoticeServer, Task<ServerNotices>> flow,
        CancellationToken cancellation
    )
    {
        CustodianClient?[] clients = [servers.Custodians, servers.Service?.Client];
        ServerNotices[][] answers = await Task.WhenAll(
                clients
                    .OfType<CustodianClient>()
                    .Select(client => client.AskNoticesAsync(flow, cancellation))
                    .Append(AtVaultAsync(servers.Vault, flow, cancellation))
            )
            .ConfigureAwait(false);
        return new NoticeOverview(answers.SelectMany(some => some));
    }

    private static async Task<ServerNotices[]> AtVaultAsync(
        VaultOptions? vault,
        Func<NoticeServer, Task<ServerNotices>> flow,
        CancellationToken cancellation
    )
    {
        if (vault is null)
        {
            return [];
        }

        using var calls = new VaultCalls(vault);
        NoticeServer server = new(
            new ServerNotices(vault.Vault.Value, ServerRole.Vault),
            () => ReplyAsync(calls.GetNoticesAsync(cancellation), cancellation),
            (addresses, language) => ReplyAsync(calls.SetAddressesAsync(addresses, language, cancellation), cancellation),
            () => ReplyAsync(calls.SendTestMailAsync(cancellation), cancellation)
        );
        return [await flow(server).ConfigureAwait(false)];
    }

    private static async Task<Reply<NoticeState>> ReplyAsync(Task<NoticeState> call, CancellationToken cancellation)
    {
        try
        {
            return Reply<NoticeState>.Of(await call.ConfigureAwait(false));
        }
        catch (Exception failure) when (failure is not OperationCanceledException || !cancellation.IsCancellationRequested)
        {
            // A failure without an outcome comes from the app's token. It must not hide what the nodes have done.
            return Reply<NoticeState>.Failed(
                (failure as VaultException)?.Outcome ?? new NodeOutcome(NodeCondition.NoToken, failure.Message)
            );
        }
    }
}
