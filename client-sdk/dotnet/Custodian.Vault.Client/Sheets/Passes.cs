using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Sheets;

/// <summary>Lists, adds and removes the passes of an account (sheets.md section 6). Each step can be repeated.</summary>
internal static class Passes
{
    /// <summary>The passes of the present account. It needs only the login.</summary>
    internal static async Task<ImmutableArray<ListedPass>> ListAsync(VaultCalls calls, CancellationToken cancellation)
    {
        VaultAccount account = await calls.AccountAsync(cancellation).ConfigureAwait(false);
        GetSlotsResponse slots = await calls.GetSlotsAsync(cancellation).ConfigureAwait(false);
        return
        [
            .. from jws in slots.Passes
            let pass = SheetPass.ReadListed(jws, account)
            where pass is not null
            select new ListedPass(SheetPass.IdOf(jws), pass),
        ];
    }

    /// <summary>Stores a sheet's pass.</summary>
    /// <exception cref="VaultException">The vault fails, or the account's root is being replaced.</exception>
    internal static Task AddAsync(VaultSession session, SheetSummary sheet, CancellationToken cancellation)
    {
        return SlotDelivery.PutAsync(session, Sign, cancellation);

        string Sign(Keyring keyring, ObjectHash change, long timeMs) =>
            new SheetPass(session.Account, change, sheet.Set, sheet.Record, sheet.PassPublicKey, timeMs).Sign(keyring.Signing);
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
