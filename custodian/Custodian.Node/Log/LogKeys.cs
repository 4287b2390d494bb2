namespace Custodian.Node.Log;

/// <summary>The public keys under which a node's checkpoints verify.</summary>
internal static class LogKeys
{
    /// <summary>One for each audit key that the node ever had, the node's Ed25519 key, and its key as a witness of other logs.</summary>
    internal static IReadOnlyList<NoteKey> Of(NodeStore store, KeyList keys) =>
        [
            .. keys
                .Keys.Where(k => k.Key.Purpose == KeyPurpose.Audit)
                .Select(k => OfAudit(store.Node, keys, k.Key.Version))
                .OfType<NoteKey>(),
            store.Signing.LogKey,
            store.Signing.WitnessKey,
        ];

    /// <summary>The public half of an audit key; null if the list does not have it.</summary>
    internal static NoteKey? OfAudit(NodeId node, KeyList keys, uint version) =>
        keys.Find(KeyPurpose.Audit, version) is { } listed
            ? NoteKey.OfPoint(LogOrigin.KeyName(node), Convert.FromHexString(listed.Key.Identity))
            : null;
}
