using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Serialization;
using Custodian.Server.Restore;

namespace Custodian.Server.Log;

/// <summary>Tells an operator whether others witness this server's log.</summary>
/// <param name="IsWitnessed">Whether a majority of the peers confirmed the log in the last minutes.</param>
/// <param name="Entries">How many entries the last confirmed checkpoint has; null if there is none.</param>
/// <param name="At">The time of the last confirmation.</param>
/// <param name="By">The peers that confirmed it.</param>
internal sealed record WitnessReport(bool IsWitnessed, long? Entries, DateTimeOffset? At, IReadOnlyList<string> By)
{
    /// <summary>The servers whose logs this node found forked. Null for a vault, which witnesses no logs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Forked { get; init; }

    /// <summary>Each witness that the command could not reach, with the cause.</summary>
    public IReadOnlyList<string> Unreached { get; init; } = [];

    /// <summary>After this time, a report no longer counts. A running server stores its newest safe checkpoint once a minute.</summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(3);

    /// <param name="kept">The newest safe checkpoint in the store; null if there is none.</param>
    internal static WitnessReport Of(string? kept, DateTimeOffset now)
    {
        if (
            kept is null
            || !SignedNote.TryParse(Encoding.UTF8.GetBytes(kept), out SignedNote? note)
            || !Checkpoint.TryParse(note.Text, out Checkpoint? safe)
        )
        {
            return new WitnessReport(false, null, null, []);
        }

        NoteSignature[] lines = [.. note.Signatures.Where(IsCosignature)];
        long seconds = lines.Select(line => BinaryPrimitives.ReadInt64BigEndian(line.Value.Span)).DefaultIfEmpty().Max();
        var at = DateTimeOffset.FromUnixTimeSeconds(seconds);
        return new WitnessReport(now - at < Fresh, safe.Size, at, [.. lines.Select(line => line.Name[..^"/witness".Length])]);
    }

    /// <summary>The report in one line.</summary>
    internal string Text =>
        (Entries, IsWitnessed) switch
        {
            (null, _) => "not yet, or no witnesses are set up; see docs/operators/audit-log.md#witnesses",
            (_, true) => $"{Entries} entries by {string.Join(", ", By)} at {Restoration.FormatTime(At!.Value.ToUnixTimeMilliseconds())}",
            _ => $"not witnessed since {Restoration.FormatTime(At!.Value.ToUnixTimeMilliseconds())}",
        };

    /// <summary>Writes the lines of <c>status</c>.</summary>
    internal void Write(TextWriter text) =>
        text.WriteLine($"witnessed {Text}{string.Concat(Unreached.Select(witness => $"\n          cannot reach {witness}"))}");

    /// <summary>A cosignature begins with its time. The line comes from the database unchecked, so its format is checked here.</summary>
    private static bool IsCosignature(NoteSignature line) =>
        line.Name.EndsWith("/witness", StringComparison.Ordinal)
        && line.Value.Length > sizeof(long)
        && BinaryPrimitives.ReadInt64BigEndian(line.Value.Span) is >= 0 and < uint.MaxValue;
}
