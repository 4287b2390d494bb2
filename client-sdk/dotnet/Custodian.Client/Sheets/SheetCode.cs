using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Custodian.Client.Sheets;

namespace Custodian.Client;

/// <summary>
/// The code on a recovery sheet (sheets.md section 1). It is a secret: never store, log or send it. Pinned, and zeroed on dispose.
/// </summary>
[DebuggerDisplay("[sheet code]")]
public sealed class SheetCode : IDisposable
{
    private const int GroupSize = 4;

    private readonly SecretBytes _ascii;

    private SheetCode(SecretBytes ascii) => (_ascii, Number) = (ascii, ascii.Span[0] - '0');

    /// <summary>The sheet's number, 1..9. It is the code's first character, and no secret.</summary>
    public int Number { get; }

    /// <summary>The 28 characters.</summary>
    internal ReadOnlySpan<byte> Ascii => _ascii.Span;

    /// <summary>
    /// Reads a code or a link, as people give it. Letter case, blanks and hyphens do not count. O is 0, and I and L are 1.
    /// </summary>
    /// <returns>The code, for the caller to dispose.</returns>
    /// <exception cref="MistypedSheetCodeException">The text is no code.</exception>
    public static SheetCode Parse(ReadOnlySpan<char> text) =>
        TryParse(text, out SheetCode? code, out SheetCodeFault fault) ? code : throw new MistypedSheetCodeException(fault);

    /// <summary>As <see cref="Parse"/>, but returns false and the fault if the text is no code. No text makes it throw.</summary>
    public static bool TryParse(ReadOnlySpan<char> text, [NotNullWhen(true)] out SheetCode? code, out SheetCodeFault fault)
    {
        Span<byte> read = stackalloc byte[CodeText.Length];
        fault = CodeText.Read(text, read);
        if (fault == SheetCodeFault.None && !CodeText.IsCode(read))
        {
            fault = SheetCodeFault.Checksum;
        }

        code = fault == SheetCodeFault.None ? new SheetCode(new SecretBytes(read)) : null;
        CryptographicOperations.ZeroMemory(read);
        return code is not null;
    }

    /// <summary>The text to print: seven groups of four characters, with hyphens. A string cannot be zeroed, so keep it briefly.</summary>
    /// <exception cref="ObjectDisposedException">The code was disposed.</exception>
    public string ToGroups() => string.Create(CodeText.Length + (CodeText.Length / GroupSize) - 1, this, static (text, code) =>
        {
            text.Fill('-');
            for (int i = 0; i < CodeText.Length; i++)
            {
                text[i + (i / GroupSize)] = (char)code.Ascii[i];
            }
        });

    /// <summary>
    /// The text for a QR code: the app's address, with the code as its fragment. A browser sends no fragment to a server.
    /// </summary>
    /// <param name="app">The app's absolute address. Its own fragment is left out.</param>
    /// <exception cref="ArgumentException">The address is relative.</exception>
    /// <exception cref="ObjectDisposedException">The code was disposed.</exception>
    public string ToLink(Uri app)
    {
        ArgumentNullException.ThrowIfNull(app);
        string start = app.IsAbsoluteUri
            ? app.GetLeftPart(UriPartial.Query) + CodeText.LinkMark
            : throw new ArgumentException("the app's address must be absolute", nameof(app));
        return string.Create(start.Length + CodeText.Length, (Start: start, Code: this), static (text, link) =>
        {
            link.Start.CopyTo(text);
            Encoding.ASCII.GetChars(link.Code.Ascii, text[link.Start.Length..]);
        });
    }

    /// <summary>Whether a text is the code's last group, as people type it.</summary>
    /// <exception cref="ObjectDisposedException">The code was disposed.</exception>
    public bool HasLastGroup(ReadOnlySpan<char> typed)
    {
        Span<byte> read = stackalloc byte[GroupSize];
        bool matches =
            CodeText.Read(typed, read) == SheetCodeFault.None && CryptographicOperations.FixedTimeEquals(read, Ascii[^GroupSize..]);
        CryptographicOperations.ZeroMemory(read);
        return matches;
    }

    /// <summary>Always <c>[sheet code]</c>.</summary>
    public override string ToString() => "[sheet code]";

    /// <summary>Overwrites the code with zeros.</summary>
    public void Dispose() => _ascii.Dispose();

    /// <summary>A new code for the sheet of this number.</summary>
    internal static SheetCode Draw(int number)
    {
        SecretBytes ascii = SecretBytes.Allocate(CodeText.Length);
        RandomNumberGenerator.GetItems(CodeText.Alphabet, ascii.Span);
        ascii.Span[0] = (byte)('0' + number);
        CodeText.WriteChecksum(ascii.Span);
        return new SheetCode(ascii);
    }
}
