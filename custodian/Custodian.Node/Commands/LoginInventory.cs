using Custodian.Server.Notices;
using Custodian.Server.Operating;

namespace Custodian.Node.Commands;

/// <summary>One account of a login, as <c>custodian account destroy --all</c> lists it.</summary>
/// <param name="Set">The set_id, with its suffix.</param>
/// <param name="Records">How many records it has; null if somebody edited its rows.</param>
internal sealed record ListedAccount(string Set, int? Records);

/// <summary>All that a node holds of a login, in the sets that it serves.</summary>
/// <param name="Addresses">How many addresses for notices it stores, also the removed ones that still get mail.</param>
internal sealed record LoginInventory(IReadOnlyList<ListedAccount> Accounts, long Addresses)
{
    /// <summary>Looks at each account that the login can have. Each one that is listed gets an entry in the audit log.</summary>
    /// <param name="counts">Whether an account is worth listing.</param>
    /// <exception cref="OperatorException">The node holds nothing.</exception>
    internal static async Task<LoginInventory> ReadAsync(
        NodeStore store,
        AccountName[] mains,
        Func<Account, bool> counts,
        CancellationToken cancellation
    )
    {
        List<ListedAccount> accounts = [];
        foreach (AccountName name in mains.SelectMany(main => main.FamilyNames))
        {
            try
            {
                if (counts(await store.ReadAsync(name.Id, cancellation)))
                {
                    Account shown = await store.AppendAuditAsync(name.Id, AuditKind.ShownToOperator, cancellation);
                    accounts.Add(new ListedAccount(name.Set.Value, shown.Records.Length));
                }
            }
            catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered)
            {
                accounts.Add(new ListedAccount(name.Set.Value, Records: null));
            }
        }

        long addresses = await store.Database.ReadAsync(sql => RowsOf(store, mains).Sum(row => AddressTable.Count(sql, row)), cancellation);
        return accounts.Count > 0 || addresses > 0
            ? new LoginInventory(accounts, addresses)
            : throw new OperatorException($"the node holds nothing for this user; {LoginOptions.CheckNames}", ExitCode.NotFound);
    }

    /// <summary>Erases the login's addresses, and the mails that wait for them.</summary>
    internal static Task EraseAddressesAsync(NodeStore store, AccountName[] mains, CancellationToken cancellation) =>
        store.Database.WriteAsync(
            sql =>
            {
                Array.ForEach(RowsOf(store, mains), row => AddressTable.Erase(sql, row));
                return new Written<bool>(true, WriteEffect.Destroyed);
            },
            WriteTurn.Patient,
            cancellation
        );

    internal void WriteTo(TextWriter text)
    {
        int width = Accounts.Select(account => account.Set.Length).Append(nameof(Addresses).Length).Max() + 2;
        foreach (ListedAccount account in Accounts)
        {
            text.WriteLine(account.Set.PadRight(width) + (account.Records is { } count ? Quantity.Of(count, "record") : "EDITED"));
        }

        text.WriteLine($"{"addresses".PadRight(width)}{Addresses} for notices");
    }

    /// <summary>The rows that addresses belong to.</summary>
    private static byte[][] RowsOf(NodeStore store, AccountName[] mains) => Array.ConvertAll(mains, main => store.RowOf(main.Id).ToArray());
}
