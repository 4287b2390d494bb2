using System.Buffers.Text;
using System.Security.Cryptography;

namespace Custodian.Cli.Files.Formats;

/// <summary>Decodes what may be a private key into pinned memory, which is zeroed afterwards.</summary>
internal static class SecretDecoding
{
    /// <summary>Reads base64 up to the first character that is none. Blanks and line ends do not count.</summary>
    internal static T FromBase64<T>(ReadOnlySpan<byte> text, SecretFile.Reading<T> reading)
    {
        byte[] bytes = GC.AllocateArray<byte>(Base64.GetMaxDecodedFromUtf8Length(text.Length), pinned: true);
        try
        {
            _ = Base64.DecodeFromUtf8(text, bytes, out _, out int length);
            return reading(bytes.AsSpan(0, length));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    /// <summary>Reads a text in UTF-16 with its byte-order mark, as Windows PowerShell writes it. Only its ASCII characters stay right.</summary>
    internal static T FromUtf16<T>(ReadOnlySpan<byte> text, SecretFile.Reading<T> reading)
    {
        byte[] bytes = GC.AllocateArray<byte>(text.Length / 2, pinned: true);
        try
        {
            int low = text[0] == 0xFF ? 0 : 1;
            for (int i = 1; i < bytes.Length; i++)
            {
                bytes[i - 1] = text[(2 * i) + low];
            }

            return reading(bytes.AsSpan(0, bytes.Length - 1));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }
}
