using System.Collections;
using QRCoder;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>
/// A QR code in block characters, two rows in a line. The characters are the light parts, which fits a terminal with a dark background.
/// </summary>
internal static class TerminalQrCode
{
    internal static string Of(string text)
    {
        using QRCodeData code = QRCodeGenerator.GenerateQrCode(text, QRCodeGenerator.ECCLevel.L);
        IEnumerable<string> lines = code.ModuleMatrix.Chunk(2).Select(rows => Line(rows[0], rows[^1]));
        return $"\n{string.Concat(lines)}the QR code needs a window of {code.ModuleMatrix.Count} columns\n";
    }

    private static string Line(BitArray upper, BitArray lower) =>
        string.Concat(Enumerable.Range(0, upper.Length).Select(i => "█▀▄ "[(upper[i] ? 2 : 0) + (lower[i] ? 1 : 0)])) + "\n";
}
