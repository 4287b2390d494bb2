using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Vault.Unlocking;

/// <summary>What a device remembers of one user. Nothing in it is secret.</summary>
/// <param name="Level">
/// Who kept the key when the vault was last open. Without this note, the service could pretend that the user never took the key out of its
/// care.
/// </param>
/// <param name="Start">The number of the enrolment in use; 0 unless the user has made a fresh start.</param>
/// <param name="Stolen">Names the key that was reported stolen: the vault's invitation, its fingerprint or its record's id.</param>
/// <param name="Kept">Without a vault: the record that this device recovered last, if its key is random.</param>
/// <param name="DeclinedNodes">The custodians to which the user has declined to give their email addresses.</param>
/// <param name="LoginsToEnd">The nodes that failed to end the logins after a theft, and may still accept the thief's login.</param>
/// <param name="Missed">The nodes that failed to store the last record that this device made; null if all stored it.</param>
/// <param name="FormerSecrets">Each record whose secret this device has changed, with the nodes that may still hold it.</param>
/// <param name="SecretTyped">When the user last typed the right secret on this device.</param>
/// <param name="SignUp">An unfinished sign-up's records, separated by a space. Only under these is a vault created unasked.</param>
internal sealed record DeviceNotes(
    RootHolder? Level = null,
    int? Start = null,
    string? Stolen = null,
    KeptKey? Kept = null,
    string[]? DeclinedNodes = null,
    string[]? LoginsToEnd = null,
    MissedDeposit? Missed = null,
    FormerRecord?[]? FormerSecrets = null,
    DateTimeOffset? SecretTyped = null,
    string? SignUp = null
);

/// <summary>A record, and the fingerprint of the key that it holds.</summary>
internal sealed record KeptKey(string? Record, string? Fingerprint);

/// <summary>A record, the nodes that have not stored it, and whether this device has tried a renewal for them.</summary>
internal sealed record MissedDeposit(string? Record, string[]? Nodes, bool IsTried = false);

/// <summary>A record that a change of the secret has replaced, and the nodes that may still hold it.</summary>
internal sealed record FormerRecord(string? Record, string[]? Nodes);

[JsonSerializable(typeof(DeviceNotes))]
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
internal sealed partial class DeviceNotesJson : JsonSerializerContext;

/// <summary>Stores the device's notes about a user as JSON. Damaged notes are read as empty, as on a new device.</summary>
internal sealed class NoteStore(IVaultStore store)
{
    private readonly Lock _lock = new();

    /// <summary>The newest notes, if saving them has failed. They stay in memory, so that the account keeps working.</summary>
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
            DeviceNotes changed = change(Read());
            _unsaved = changed;
            store.Save(JsonSerializer.Serialize(changed, DeviceNotesJson.Default.DeviceNotes));
            _unsaved = null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The notes could not be saved. They stay in memory, and the next change tries to save them again.
        }
    }
}
