using System.Collections.Immutable;

namespace Custodian.Vault.Flows;

/// <summary>Ends an ask that the user has answered or declined: on this device, and at the vault for all others.</summary>
internal sealed class DismissalFlow(VaultSession session)
{
    /// <summary>
    /// Ends an ask whose grant is given. A failure here must not look as if that grant had failed. After one, or after a crash, the ask
    /// stays at the vault until this device's next dismissal.
    /// </summary>
    internal async Task EndAnsweredAsync(VaultAsk ask, CancellationToken cancellation)
    {
        await RememberAsync(ask, isDeclined: false).ConfigureAwait(false);
        try
        {
            await DismissAsync(ask, cancellation).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is VaultException or OperationCanceledException)
        {
            // Other devices go on showing the ask until then.
        }
    }

    internal async Task DeclineAsync(VaultAsk ask, CancellationToken cancellation)
    {
        await DismissAsync(ask, cancellation).ConfigureAwait(false);
        await RememberAsync(ask, isDeclined: true).ConfigureAwait(false);
    }

    private Task RememberAsync(VaultAsk ask, bool isDeclined) =>
        session.RememberAsync(state =>
            state with
            {
                ReplyLog = state.ReplyLog.Settle(ask.Jwe, isDeclined, session.Received, session.NowMs),
            }
        );

    /// <summary>Removes this ask, and the settled ones that the vault still has.</summary>
    private async Task DismissAsync(VaultAsk ask, CancellationToken cancellation)
    {
        ImmutableArray<UInt128> ids =
        [
            .. session
                .Received.Asks.Where(kept => kept.Ask == ask.Jwe || session.State.ReplyLog.FindSettled(kept.Ask) is not null)
                .Select(kept => Identifier16.TryRead(kept.AskId.Span, out UInt128 id) ? id : default),
        ];
        using Keyring keyring = session.OpenKeyring();
        foreach (UInt128[] some in ids.Chunk(Dismissal.MaxAsks))
        {
            string dismissal = new Dismissal(session.Account, [.. some]).Sign(keyring.Signing);
            await session.Calls.DismissAsync(dismissal, cancellation).ConfigureAwait(false);
        }
    }
}
