namespace Custodian.Vault.Accounts;

/// <summary>Stores a slot. A slot names the account's last Change, so it is signed again if another device has been faster.</summary>
internal static class SlotDelivery
{
    private const int MaxRounds = 20;

    /// <summary>Gives the slot's JWS.</summary>
    internal delegate string Signing(Keyring keyring, ObjectHash change, long timeMs);

    internal static async Task PutAsync(VaultSession session, Signing sign, CancellationToken cancellation)
    {
        for (int round = 0; round < MaxRounds; round++)
        {
            session.RequireWritable();
            using Keyring keyring = session.OpenKeyring();

            // The vault never takes a removed slot again. So each round signs another time, also if the clock stands still.
            string slot = sign(keyring, session.State.Index.LastChange!.Value, session.NowMs + round);
            try
            {
                await session.Calls.PutSlotAsync(slot, cancellation).ConfigureAwait(false);
                return;
            }
            catch (VaultException late) when (late.Reason == RefusalReason.Changed)
            {
                await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
            }
        }

        throw new VaultException(VaultFailure.Contended, $"other devices changed the account {MaxRounds} times in a row; try again");
    }
}
