using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Protocol;

/// <summary>Names an event of the call Received. The name depends only on what happened, so it survives the restore of a backup.</summary>
internal static class GrantEventId
{
    /// <param name="kind">What happened.</param>
    /// <param name="grant">The hash of the grant.</param>
    /// <param name="timeMs">When it happened. It counts only for the kinds that can happen to one grant several times.</param>
    /// <returns>16 bytes.</returns>
    internal static byte[] Of(GrantEventKind kind, ObjectHash grant, long timeMs)
    {
        long time = kind is GrantEventKind.OwnerSetAside or GrantEventKind.OwnerBack ? timeMs : 0;
        LengthPrefixed name = new LengthPrefixed("custodian/vault/v1 event").U8((byte)kind).Lp(grant.ToArray()).U64((ulong)time);
        return SHA256.HashData(name.ToArray())[..Identifier16.Size];
    }
}
