namespace Custodian.Node.Store;

/// <summary>
/// The context that the HSM binds its blobs to, so that a blob opens only for its own purpose, node, account and record: <c>"custodian/v1
/// hsm" || lp(purpose) || lp(node_id) || lp(account row) || lp(record_id)</c>. The HSM adds the key's version.
/// </summary>
internal static class SealedContext
{
    /// <summary>For a sealed_key, between Prepare and Deposit.</summary>
    internal static byte[] OfPrepare(NodeId node, ReadOnlySpan<byte> row, RecordId record) => Of("prepare", node, row, record);

    /// <summary>For a stored record's sealed part.</summary>
    internal static byte[] OfRecord(NodeId node, ReadOnlySpan<byte> row, RecordId record) => Of("record", node, row, record);

    private static byte[] Of(string purpose, NodeId node, ReadOnlySpan<byte> row, RecordId record) =>
        new LengthPrefixed("custodian/v1 hsm").Lp(purpose).Lp(node.Value).Lp(row).Lp(record.ToArray()).ToArray();
}
