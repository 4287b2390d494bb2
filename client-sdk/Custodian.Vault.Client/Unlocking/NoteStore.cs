using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Vault.Unlocking;

/// <summary>What a device remembers of one user. Nothing in it is secret.</summary>
/// <param name="Level">The level at which the vault was last open. Without it, a service could pretend that the user never left it.</param>
/// <param name="Start">The number of the fresh start that the user uses, or 0.</param>
/// <param name="Stolen">Names the keys that the user has reported as stolen: the vault's invitation, or the record's id.</param>
/// <param name="DeclinedNodes">The custodians to which the user has declined to give their addresses.</param>
/// <param name="LoginsToEnd">The nodes that were down after a theft, and may still take the thief's login.</param>
/// <param name="Missed">Null unless nodes have missed the last record that this device made.</param>
internal sealed record DeviceNotes(
    RootHolder? Level = null,
    int? Start = null,
    string? Stolen = null,
    string[]? DeclinedNodes = null,
    string[]? LoginsToEnd = null,
    MissedDeposit? Missed = null
);

/// <summary>A record, the nodes that have not stored it, and whether this device has tried a renewal for them.</summary>
internal sealed record MissedDeposit(string? Record, string[]? Nodes, bool IsTried = false);

[JsonSerializable(typeof(DeviceNotes))]
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
internal sealed partial class DeviceNotesJson : JsonSerializerContext;

/// <summary>Keeps the notes as one text. A damaged text counts as none, as on a new device.</summary>
internal sealed class NoteStore(IVaultStore store)
{
    private readonly Lock _lock = new();

    /// <summary>A device that cannot store its notes must still go on with them.</summary>
    private volatile DeviceNotes? _unsaved;

    internal DeviceNotes Read()
    {
        try
        {
            DeviceNotes? notes = _unsaved ?? JsonSerializer.Deserialize(store.Load() ?? "{}", DeviceNotesJson.Default.DeviceNotes);
            return notes is { Start: null or (>= 0 and <= SetId.MaxFreshStarts) } ? notes : new();
        }
        catch (Exception damage) when (damage is JsonException or IOException or UnauthorizedAccessException)
        {
            return new();
        }
    }

    internal void Change(Func<DeviceNotes, DeviceNotes> change)
    {
        using Lock.Scope held = _lock.EnterScope();
        try
        {
            store.Save(JsonSerializer.Serialize(_unsaved = change(Read()), DeviceNotesJson.Default.DeviceNotes));
            _unsaved = null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The next change tries again.
        }
    }
}
