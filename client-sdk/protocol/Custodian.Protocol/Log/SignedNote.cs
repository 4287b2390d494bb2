using System.Buffers.Binary;
using System.Globalization;
using System.Text;

namespace Custodian.Protocol.Log;

/// <summary>One signature of a note.</summary>
/// <param name="Name">The name of the key.</param>
/// <param name="KeyId">The first four bytes of a hash of the key: with the name, it tells which key signed.</param>
/// <param name="Value">The signature itself.</param>
internal sealed record NoteSignature(string Name, uint KeyId, ReadOnlyMemory<byte> Value)
{
    /// <summary>The line of a note that carries it.</summary>
    internal string Line
    {
        get
        {
            byte[] bytes = new byte[sizeof(uint) + Value.Length];
            BinaryPrimitives.WriteUInt32BigEndian(bytes, KeyId);
            Value.CopyTo(bytes.AsMemory(sizeof(uint)));
            return $"{SignedNote.Dash} {Name} {Convert.ToBase64String(bytes)}\n";
        }
    }

    /// <summary>Reads a line without its end.</summary>
    internal static NoteSignature? Parse(string line)
    {
        string[] parts = line.Split(' ');
        if (parts is not [SignedNote.Dash, var name, { Length: > 0 } value] || !NoteKey.IsName(name))
        {
            return null;
        }

        return StrictBase64.Decode(value) is { Length: > sizeof(uint) } bytes
            ? new NoteSignature(name, BinaryPrimitives.ReadUInt32BigEndian(bytes), bytes.AsMemory(sizeof(uint)))
            : null;
    }
}

/// <summary>A text with the signatures over it (C2SP signed-note). Its text counts only once a known key has signed it.</summary>
internal sealed record SignedNote(string Text, ImmutableArray<NoteSignature> Signatures)
{
    internal const string Dash = "\u2014";

    /// <summary>Longer notes are refused.</summary>
    internal const int MaxBytes = 64 * 1024;

    private const int MaxSignatures = 100;

    /// <summary>Reads a note. False for bytes that are none.</summary>
    internal static bool TryParse(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out SignedNote? note)
    {
        note = null;
        if (bytes.Length > MaxBytes || Decode(bytes) is not { } whole || whole.Any(c => c < ' ' && c != '\n'))
        {
            return false;
        }

        // The last empty line parts the text from the signatures.
        int end = whole.LastIndexOf("\n\n", StringComparison.Ordinal) + 1;
        if (end == 0 || !whole.EndsWith('\n') || end + 1 == whole.Length)
        {
            return false;
        }

        string[] lines = whole[(end + 1)..^1].Split('\n');
        ImmutableArray<NoteSignature?> signatures = lines.Length > MaxSignatures ? [null] : [.. lines.Select(NoteSignature.Parse)];
        note = signatures.Contains(null) ? null : new SignedNote(whole[..end], signatures!);
        return note is not null;
    }

    /// <summary>The whole note.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Text}\n{string.Concat(Signatures.Select(s => s.Line))}");

    private static string? Decode(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return StrictUtf8.Encoding.GetString(bytes);
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }
}
