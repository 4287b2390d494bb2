using System.Globalization;

namespace Custodian.Protocol.Log;

/// <summary>The state of a log at one size, as a signed note carries it (C2SP tlog-checkpoint).</summary>
/// <param name="Origin">The name of the log.</param>
/// <param name="Size">How many entries it has.</param>
/// <param name="Root">The root of its tree.</param>
internal sealed record Checkpoint(string Origin, long Size, ReadOnlyMemory<byte> Root)
{
    /// <summary>The text that is signed.</summary>
    internal string Text => string.Create(CultureInfo.InvariantCulture, $"{Origin}\n{Size}\n{Convert.ToBase64String(Root.Span)}\n");

    /// <summary>Reads the text of a note. False if it is not exactly what <see cref="Text"/> makes.</summary>
    internal static bool TryParse(string text, [NotNullWhen(true)] out Checkpoint? checkpoint)
    {
        checkpoint = null;
        string[] lines = text.Split('\n');
        if (lines is not [{ Length: > 0 } origin, var size, var root, ""])
        {
            return false;
        }

        if (
            !long.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out long entries)
            || StrictBase64.Decode(root) is not { Length: LogTree.HashSize } hash
        )
        {
            return false;
        }

        var read = new Checkpoint(origin, entries, hash);
        checkpoint = read.Text == text ? read : null;
        return checkpoint is not null;
    }
}
