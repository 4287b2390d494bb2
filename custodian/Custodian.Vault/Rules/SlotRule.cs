namespace Custodian.Vault.Service.Rules;

/// <summary>A slot that an account has, or one whose removal the vault remembers.</summary>
/// <param name="Counter">The counter that the account had when the vault first heard of the slot.</param>
internal sealed record KnownSlot(ObjectHash Id, long Counter, bool IsRemoved, SlotKind Kind = SlotKind.Passkey);

/// <summary>What the vault does with a slot or a removal.</summary>
internal enum SlotStep
{
    /// <summary>The account is as the call wants it already.</summary>
    Nothing,

    Add,

    /// <summary>It deletes the slot, and remembers its id.</summary>
    Remove,

    /// <summary>It remembers the id of a slot that is not there. The slot may still be on its way.</summary>
    Remember,
}

/// <summary>Decides about slots and removals (docs/spec/passkeys.md, section 3, new-key.md, section 7, and sheets.md, section 6).</summary>
/// <remarks>A slot must name the last Change. So the vault needs to remember a removal only until the next Change.</remarks>
internal static class SlotRule
{
    /// <summary>How many passkeys an account can have, and how many passes beside them.</summary>
    internal const int MostSlots = 16;

    /// <summary>
    /// How many ids can become known between two Changes. This bounds the remembered removals, and the entries in the log.
    /// </summary>
    internal const int MostOfChange = 64;

    /// <exception cref="RefusedException">The slot was removed or names another Change, or there is no room for it.</exception>
    internal static SlotStep Put(AccountHead head, IReadOnlyList<KnownSlot> known, Slot slot) =>
        known.FirstOrDefault(each => each.Id == slot.Id) switch
        {
            { IsRemoved: false } => SlotStep.Nothing,
            { IsRemoved: true } => throw new RefusedException(RefusalReason.Changed),
            _ when slot.Change != head.Newest => throw new RefusedException(RefusalReason.Changed),
            _ when IsFull(known, slot.Kind) || IsExhausted(head, known) => throw new RefusedException(RefusalReason.QuotaExceeded),
            _ => SlotStep.Add,
        };

    /// <summary>
    /// Whether an account has at most one slot of this kind. Such a slot lets nobody in, so it causes no notice and no log entry.
    /// </summary>
    internal static bool IsSingle(SlotKind kind) => kind is SlotKind.OwnerKey or SlotKind.HybridKey;

    /// <summary>The slots that a new one removes.</summary>
    internal static IEnumerable<KnownSlot> ReplacedBy(SlotKind kind, IReadOnlyList<KnownSlot> known) =>
        known.Where(each => IsSingle(kind) && each.Kind == kind && !each.IsRemoved);

    /// <summary>Never refuses. If there is no room to remember an id, no slot is taken until the next Change either.</summary>
    internal static SlotStep Remove(AccountHead head, IReadOnlyList<KnownSlot> known, ObjectHash id) =>
        known.FirstOrDefault(each => each.Id == id) switch
        {
            { IsRemoved: false } => SlotStep.Remove,
            null when !IsExhausted(head, known) => SlotStep.Remember,
            _ => SlotStep.Nothing,
        };

    /// <summary>
    /// Whether a Change deletes the account's slots. Each change of the root ends with <c>forget_keyrings</c>. A new reading key leaves
    /// the slots alone.
    /// </summary>
    /// <param name="before">The account without the Change.</param>
    internal static bool AreEndedBy(AcceptedChange accepted, AccountHead before) =>
        accepted.Change.ForgetKeyrings || ReplacesSigning(accepted, before);

    /// <summary>Only such a Change also deletes the hybrid key, because that key does not depend on the root.</summary>
    internal static bool ReplacesSigning(AcceptedChange accepted, AccountHead before) =>
        accepted.Keys is { } keys && keys.Signing.Thumbprint != before.Signing?.Thumbprint;

    private static bool IsFull(IReadOnlyList<KnownSlot> known, SlotKind kind) =>
        !IsSingle(kind) && known.Count(each => each.Kind == kind && !each.IsRemoved) >= MostSlots;

    private static bool IsExhausted(AccountHead head, IReadOnlyList<KnownSlot> known) =>
        known.Count(each => each.Counter == head.Counter) >= MostOfChange;
}
