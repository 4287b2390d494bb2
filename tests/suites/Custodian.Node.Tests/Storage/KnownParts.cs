namespace Custodian.Node.Tests.Storage;

/// <summary>
/// Knows which account and record each sealed part belongs to. A real HSM knows that because it opens a part only for its own account and
/// record. The parts are random bytes here. <see cref="Keys.OwnPartTests"/> use a real HSM.
/// </summary>
internal sealed class KnownParts
{
    private readonly Dictionary<string, byte[]> _parts = [];

    internal async Task AddAsync(NodeStore store, AccountId account, StoredRecord record)
    {
        await store.AddAsync(account, record);
        _parts[NameOf(store.RowOf(account).Span, record.Id)] = record.SealedPart.ToArray();
    }

    /// <summary>Does what <c>custodian account destroy --tampered</c> does. Null if the account authenticated.</summary>
    internal async Task<Destruction?> DestroyAsync(NodeStore store, AccountId account)
    {
        try
        {
            await store.DecideAsync(account, DeleteRule.DecideForOperator, CancellationToken.None);
            return null;
        }
        catch (StorageException refused) when (refused.Fault == StorageFault.Tampered)
        {
            return await store.DestroyTamperedAsync(account, OpensAsync, notices: null, CancellationToken.None);
        }
    }

    private Task<bool> OpensAsync(byte[] account, RecordId record, byte[] part, CancellationToken cancellationToken) =>
        Task.FromResult(_parts.TryGetValue(NameOf(account, record), out byte[]? own) && own.AsSpan().SequenceEqual(part));

    private static string NameOf(ReadOnlySpan<byte> account, RecordId record) => $"{Convert.ToHexString(account)} {record}";
}
