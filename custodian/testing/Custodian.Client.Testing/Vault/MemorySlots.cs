using Custodian.Vault.Protocol;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Client.Testing.Vault;

/// <summary>The slots of one account of a vault in memory. Unlike a real vault, it neither limits nor logs them.</summary>
internal sealed class MemorySlots
{
    private readonly List<(Slot Slot, string Jws)> _stored = [];
    private readonly HashSet<ObjectHash> _known = [];

    /// <param name="slot">What the JWS says. The caller has verified it.</param>
    /// <param name="jws">The slot as it was sent.</param>
    /// <param name="lastChange">The account's last Change.</param>
    internal void Put(Slot slot, string jws, ObjectHash? lastChange)
    {
        if (_stored.Exists(each => each.Slot.Id == slot.Id))
        {
            return;
        }

        if (slot.Change != lastChange || !_known.Add(slot.Id))
        {
            throw RefusedCall.Because(RefusalReason.Changed);
        }

        _stored.RemoveAll(each => slot.Kind is SlotKind.OwnerKey or SlotKind.HybridKey && each.Slot.Kind == slot.Kind);
        _stored.Add((slot, jws));
    }

    /// <summary>Removes a slot for good, also one that is still on its way.</summary>
    internal void Remove(ObjectHash id)
    {
        _known.Add(id);
        _stored.RemoveAll(each => each.Slot.Id == id);
    }

    /// <param name="key">The hash of the pass's public key.</param>
    internal bool HasPass(ObjectHash key) => _stored.Exists(each => each.Slot.PassKey == key);

    internal GetSlotsResponse Read() =>
        new()
        {
            Slots = { Of(SlotKind.Passkey) },
            OwnerKey = Of(SlotKind.OwnerKey).SingleOrDefault(""),
            Passes = { Of(SlotKind.Pass) },
        };

    internal string HybridKey => Of(SlotKind.HybridKey).SingleOrDefault("");

    internal void Clear(bool keepsHybridKey = false) => _stored.RemoveAll(each => !keepsHybridKey || each.Slot.Kind != SlotKind.HybridKey);

    private IEnumerable<string> Of(SlotKind kind) => _stored.Where(each => each.Slot.Kind == kind).Select(each => each.Jws);
}
