using System.Runtime.InteropServices;
using Custodian.Client;
using Custodian.Client.Sheets;

namespace Custodian.Fuzzing.Targets;

/// <summary>
/// The code of a recovery sheet. Each input is read as UTF-8, and as UTF-16, which can have half of a surrogate pair. If only the checksum
/// is wrong, the target corrects it.
/// </summary>
internal sealed class SheetCodeTarget : Target
{
    private static readonly Uri App = new("https://app.example/");

    internal override IEnumerable<byte[]> Seeds() =>
        Vectors
            .Read("sheets-v1")
            .Rows("codes")
            .Select(row => row.Text("typed"))
            .Where(typed => typed.Length > 0)
            .SelectMany(typed => new[] { Utf8(typed), Encoding.Unicode.GetBytes(typed) });

    internal override bool Accepts(byte[] input) => IsCode(Text(input)) | IsCode(MemoryMarshal.Cast<byte, char>(input));

    private static bool IsCode(ReadOnlySpan<char> typed)
    {
        byte[] characters = new byte[CodeText.Length];
        if (CodeText.Read(typed, characters) != SheetCodeFault.None)
        {
            Require(Read(typed) is null, "a code has 28 characters of the alphabet");
            return false;
        }

        byte[] corrected = [.. characters];
        CodeText.WriteChecksum(corrected);
        if (corrected[0] is < (byte)'1' or > (byte)'9')
        {
            Require(Read(typed) is null, "a code begins with the number of its sheet");
            return false;
        }

        using var code = SheetCode.Parse(Text(corrected));
        Require(Read(code.ToGroups()) == Text(corrected), "the printed groups give the same code");
        Require(Read(code.ToLink(App)) == Text(corrected), "the link gives the same code");
        Require(Read(typed) == (characters.SequenceEqual(corrected) ? Text(corrected) : null), "exactly one checksum is right");
        return true;
    }

    private static string? Read(ReadOnlySpan<char> typed)
    {
        using SheetCode? code = SheetCode.TryParse(typed, out SheetCode? read, out _) ? read : null;
        return code is null ? null : Text(code.Ascii);
    }
}
