using System.Globalization;
using System.Text;

namespace Custodian.Protocol.Log;

/// <summary>The body of <c>add-checkpoint</c> (C2SP tlog-witness): a checkpoint, and the proof that it continues an older one.</summary>
/// <param name="Old">The size of the older one; 0 if there is none.</param>
/// <param name="Proof">The consistency proof.</param>
/// <param name="Note">The signed checkpoint.</param>
/// <param name="Checkpoint">The checkpoint that was read from the note.</param>
internal sealed record WitnessRequest(long Old, ImmutableArray<byte[]> Proof, SignedNote Note, Checkpoint Checkpoint)
{
    /// <summary>No request is longer: a note, and a line for each hash of a proof.</summary>
    internal const int MaxBytes = SignedNote.MaxBytes + (64 * 64);

    private const string OldMark = "old ";

    /// <summary>Reads a body. False for bytes that <see cref="Encode"/> does not make.</summary>
    /// <param name="body">The bytes.</param>
    /// <param name="request">The request.</param>
    /// <param name="fault">The wrong field.</param>
    internal static bool TryParse(
        ReadOnlySpan<byte> body,
        [NotNullWhen(true)] out WitnessRequest? request,
        [NotNullWhen(false)] out FieldFault? fault
    )
    {
        request = null;
        int end = body.IndexOf("\n\n"u8);
        if (end < 0 || end > MaxBytes - SignedNote.MaxBytes)
        {
            fault = new FieldFault("body", "lines with the old size and the proof, an empty line, and a checkpoint");
            return false;
        }

        string[] lines = Encoding.Latin1.GetString(body[..end]).Split('\n');
        if (OldSize(lines[0]) is not { } old)
        {
            fault = new FieldFault("old size", "'old ' and a decimal number");
            return false;
        }

        ImmutableArray<byte[]?> proof = [.. lines.Skip(1).Take(LogTree.LongestProof + 1).Select(Hash)];
        if (proof.Length > LogTree.LongestProof || proof.Contains(null))
        {
            fault = new FieldFault("proof", $"at most {LogTree.LongestProof} lines with a hash of {LogTree.HashSize} bytes in base64");
            return false;
        }

        if (!SignedNote.TryParse(body[(end + 2)..], out SignedNote? note) || !Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint))
        {
            fault = new FieldFault("checkpoint", "a signed note with origin, size and root");
            return false;
        }

        fault = old > checkpoint.Size ? new FieldFault("old size", "at most the size of the checkpoint") : null;
        request = fault is null ? new WitnessRequest(old, proof!, note, checkpoint) : null;
        return request is not null;
    }

    /// <summary>The bytes that are sent.</summary>
    internal byte[] Encode() =>
        Encoding.UTF8.GetBytes(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{OldMark}{Old}\n{string.Concat(Proof.Select(hash => Convert.ToBase64String(hash) + "\n"))}\n{Note}"
            )
        );

    private static long? OldSize(string line) =>
        line.StartsWith(OldMark, StringComparison.Ordinal)
        && long.TryParse(line.AsSpan(OldMark.Length), NumberStyles.None, CultureInfo.InvariantCulture, out long size)
        && line.Length == OldMark.Length + size.ToString(CultureInfo.InvariantCulture).Length
            ? size
            : null;

    private static byte[]? Hash(string line) => StrictBase64.Decode(line) is { Length: LogTree.HashSize } hash ? hash : null;
}
