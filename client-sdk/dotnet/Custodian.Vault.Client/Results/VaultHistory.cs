using System.Collections.Immutable;

namespace Custodian.Vault;

/// <summary>One event of the user's account, from the vault's log.</summary>
/// <param name="Time">The time of the event, by the vault's clock.</param>
/// <param name="Event">The kind of the event.</param>
/// <param name="Attribute">The item that the event is about; null if there is none.</param>
/// <param name="Version">The item's version; 0 without one.</param>
/// <param name="Other">The contact on the other side; null if there is none, or if this device does not know it.</param>
public sealed record VaultHistoryEvent(DateTimeOffset Time, VaultEvent Event, AttributeId? Attribute, uint Version, VaultContact? Other)
{
    /// <summary>
    /// Whether this <see cref="VaultEvent.Read"/> was by the holder of a recovery sheet. Without an item, the holder has opened the
    /// vault. Never show it as the user's own reading.
    /// </summary>
    public bool IsBySheet { get; init; }

    /// <summary>The number of that sheet; null for other events, and once the vault no longer has the sheet's pass.</summary>
    public int? SheetNumber { get; init; }

    /// <summary>What the vault's operator did; null for other events. If it is set, show it in place of <see cref="Event"/>.</summary>
    public OperatorAct? OperatorAct { get; init; }
}

/// <summary>The history of the user's account, from the vault's log.</summary>
/// <param name="Events">The events, newest first. Each log entry names the one before, so none is missing in between.</param>
/// <param name="IsSigned">Whether the log's signature was checked, with <see cref="VaultOptions.LogKeys"/>.</param>
public sealed record VaultHistory(ImmutableArray<VaultHistoryEvent> Events, bool IsSigned)
{
    /// <summary>
    /// Whether the log has older events than these. If the grant for a reading is among them, the reading has no
    /// <see cref="VaultHistoryEvent.Other"/>.
    /// </summary>
    public bool IsCutOff { get; init; }

    /// <summary>
    /// The vault's answer as JSON, with these entries and its signature. Keep it. If the vault ever shows an entry of that time that this
    /// answer lacks, both answers together prove to anybody that the vault lied.
    /// </summary>
    public required string Evidence { get; init; }
}
