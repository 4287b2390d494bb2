using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Custodian.Cli.Secrets;

/// <summary>
/// A secret that a person typed. Its characters are in pinned memory, never in a string. <see cref="Dispose"/> zeroes them.
/// </summary>
[DebuggerDisplay("[secret]")]
internal sealed class SecretText : IDisposable
{
    private readonly char[] _characters;
    private readonly int _length;

    private SecretText(char[] characters, int length) => (_characters, _length) = (characters, length);

    /// <summary>The characters, not to be kept past <see cref="Dispose"/>.</summary>
    internal ReadOnlySpan<char> Span => _characters.AsSpan(0, _length);

    /// <summary>The same, for work that awaits.</summary>
    internal ReadOnlyMemory<char> Memory => _characters.AsMemory(0, _length);

    /// <summary>Decodes a secret that was typed, in UTF-8; the bytes stay the caller's to zero.</summary>
    /// <exception cref="CommandFailedException">The bytes are not UTF-8, or there are none.</exception>
    internal static SecretText Decode(ReadOnlySpan<byte> utf8) => Decode(utf8, StrictUtf8.Encoding);

    /// <summary>Decodes a secret; the bytes stay the caller's to zero.</summary>
    /// <param name="encoding">Throws on invalid bytes.</param>
    /// <exception cref="CommandFailedException">The bytes are not in that encoding, or there are none.</exception>
    internal static SecretText Decode(ReadOnlySpan<byte> bytes, Encoding encoding)
    {
        RequireSome(bytes.Length);

        // In UTF-8 and UTF-16, a byte is never more than one UTF-16 unit.
        char[] characters = GC.AllocateArray<char>(bytes.Length, pinned: true);
        try
        {
            return new SecretText(characters, encoding.GetChars(bytes, characters));
        }
        catch (DecoderFallbackException)
        {
            Zero(characters);
            throw CommandFailedException.Usage(
                $"the secret is not {(encoding is UnicodeEncoding ? "UTF-16" : "UTF-8")}",
                "set the terminal, or the program that writes it, to UTF-8"
            );
        }
    }

    /// <summary>A copy of a part of another secret.</summary>
    /// <exception cref="CommandFailedException">There are no characters.</exception>
    internal static SecretText Copy(ReadOnlySpan<char> text)
    {
        RequireSome(text.Length);
        char[] characters = GC.AllocateArray<char>(text.Length, pinned: true);
        text.CopyTo(characters);
        return new SecretText(characters, text.Length);
    }

    /// <summary>Whether both are the same characters, in a time that depends on their lengths only.</summary>
    internal bool FixedTimeEquals(SecretText other) =>
        CryptographicOperations.FixedTimeEquals(MemoryMarshal.AsBytes(Span), MemoryMarshal.AsBytes(other.Span));

    /// <summary>Always <c>[secret]</c>.</summary>
    public override string ToString() => "[secret]";

    /// <summary>Zeroes the characters.</summary>
    public void Dispose() => Zero(_characters);

    private static void RequireSome(int length)
    {
        if (length == 0)
        {
            throw CommandFailedException.Usage("the secret is empty", "a secret has at least one character");
        }
    }

    private static void Zero(Span<char> characters) => CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(characters));
}
