using Custodian.Node.Store;
using Custodian.Protocol.Log;

namespace Custodian.Benchmarks;

/// <summary>
/// Writes a long audit log into a stopped node's database with the node's own store. All accounts get the same number of entries.
/// </summary>
internal static class SeededLog
{
    private const int UnderWay = 500;

    internal static async Task SeedAsync(Realm realm, NodeProcess node, int accounts, int entries)
    {
        await SeededAccounts.SeedAsync(realm, node, accounts);
        await using NodeStore store = await SeededAccounts.OpenAsync(node);
        AccountId[] all =
        [
            .. Enumerable.Range(0, accounts).Select(i => SeededAccounts.NamesOf(realm, SeededAccounts.SubjectOf(i)).Account),
        ];
        foreach (int[] numbers in Enumerable.Range(accounts, entries - accounts).Chunk(UnderWay))
        {
            await Task.WhenAll(
                numbers.Select(i => store.AppendAuditAsync(all[i % accounts], AuditKind.ShownToOperator, CancellationToken.None))
            );
        }
    }
}
