using Custodian.Client;
using Custodian.Client.Notices;
using Custodian.Client.Transport;
using Custodian.Vault.Transport;
using NoticeState = Custodian.Protocol.Wire.NoticeState;

namespace Custodian.Vault.Flows;

/// <summary>Reads and changes the addresses at all of a user's servers at once (notices.md).</summary>
internal static class UserNoticesFlow
{
    internal static async Task<NoticeOverview> RunAsync(UserServers servers, AddressChange? change, CancellationToken cancellation)
    {
        CustodianClient?[] clients = [servers.Custodians, servers.Service?.Client];
        ServerNotices[][] answers = await Task.WhenAll(
                clients
                    .OfType<CustodianClient>()
                    .Select(client => client.AskNoticesAsync(change, cancellation))
                    .Append(AtVaultAsync(servers.Vault, change, cancellation))
            )
            .ConfigureAwait(false);
        return new NoticeOverview(answers.SelectMany(some => some));
    }

    private static async Task<ServerNotices[]> AtVaultAsync(VaultOptions? vault, AddressChange? change, CancellationToken cancellation)
    {
        if (vault is null)
        {
            return [];
        }

        using var calls = new VaultCalls(vault);
        ServerNotices answer = await NoticeFlow
            .RunAsync(
                new ServerNotices(vault.Vault.Value, ServerRole.Vault),
                change,
                () => ReplyAsync(calls.GetNoticesAsync(cancellation), cancellation),
                (addresses, language) => ReplyAsync(calls.SetAddressesAsync(addresses, language, cancellation), cancellation)
            )
            .ConfigureAwait(false);
        return [answer];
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
