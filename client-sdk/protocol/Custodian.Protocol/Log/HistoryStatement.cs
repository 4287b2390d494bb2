namespace Custodian.Protocol.Log;

/// <summary>
/// The statement that a node signs with the newest page of a history: these are all entries of the account, up to the size of the
/// checkpoint. An entry that it left out disproves it later.
/// </summary>
internal static class HistoryStatement
{
    /// <summary>The message that the node's audit key signs.</summary>
    /// <param name="node">The node.</param>
    /// <param name="account">The user's account.</param>
    /// <param name="row">The name of its row in the log; empty if it has no entry.</param>
    /// <param name="checkpoint">The text of the checkpoint.</param>
    /// <param name="newest">Index + 1 of the newest entry; 0 if there is none.</param>
    /// <param name="leaf">The leaf of that entry; empty if there is none.</param>
    internal static byte[] Message(
        NodeId node,
        AccountId account,
        ReadOnlySpan<byte> row,
        string checkpoint,
        ulong newest,
        ReadOnlySpan<byte> leaf
    ) =>
        new LengthPrefixed("custodian/v1 history")
            .Lp(node.Value)
            .Lp(account.ToArray())
            .Lp(row)
            .Lp(checkpoint)
            .U64(newest)
            .Lp(leaf)
            .ToArray();
}
