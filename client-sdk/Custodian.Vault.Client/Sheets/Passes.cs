using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Sheets;

/// <summary>Lists, adds and removes the passes of an account (sheets.md section 6). Each step can be repeated.</summary>
internal static class Passes
{
    private const int MaxRounds = 20;

    /// <summary>The passes of the present account. It needs only the login.</summary>
    internal static async Task<ImmutableArray<ListedPass>> ListAsync(VaultCalls calls, CancellationToken cancellation)
    {
        VaultAccount account = await calls.AccountAsync(cancellation).ConfigureAwait(false);
        try
        {
            GetSlotsResponse slots = await calls.GetSlotsAsync(cancellation).ConfigureAwait(false);
            return
            [
                .. from jws in slots.Passes
                let pass = SheetPass.ReadListed(jws, account)
                where pass is not null
                select new ListedPass(SheetPass.IdOf(jws), pass),
            ];
        }
        catch (VaultException old) when (old.IsUnknownCall)
        {
            return [];
        }
    }

    /// <summary>Stores a sheet's pass.</summary>
    /// <exception cref="VaultException">The vault has no passes yet, or the account's root is being replaced.</exception>
    internal static async Task AddAsync(VaultSession session, SheetSummary sheet, CancellationToken cancellation)
    {
        for (int round = 0; round < MaxRounds; round++)
        {
            session.RequireWritable();
            using Keyring keyring = session.OpenKeyring();

            // The vault never takes a removed pass again. So each round signs another time, also if the clock stands still.
            ObjectHash change = session.State.Index.LastChange!.Value;
            SheetPass pass = new(session.Account, change, sheet.Set, sheet.Record, sheet.PassPublicKey, session.NowMs + round);
            try
            {
                await session.Calls.PutSlotAsync(pass.Sign(keyring.Signing), cancellation).ConfigureAwait(false);
                return;
            }
            catch (VaultException old) when (old.IsUnknownCall || old.Reason == RefusalReason.InvalidRequest)
            {
                throw VaultException.TooOldForSheets(old);
            }
            catch (VaultException late) when (late.Reason == RefusalReason.Changed)
            {
                await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
            }
        }

        throw new VaultException(VaultFailure.Contended, $"other devices changed the account {MaxRounds} times in a row; try again");
    }

    internal static async Task RemoveAsync(VaultSession session, IEnumerable<ListedPass> passes, CancellationToken cancellation)
    {
        using Keyring keyring = session.OpenKeyring();
        foreach (ListedPass pass in passes)
        {
            string removal = new SlotRemoval(session.Account, pass.Id).Sign(keyring.Signing);
            await session.Calls.RemoveSlotAsync(removal, cancellation).ConfigureAwait(false);
        }
    }
}
