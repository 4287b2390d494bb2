using System.Security.Cryptography;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Files;

/// <summary>A private key that <c>custody</c> makes: on P-256, as PKCS #8 in PEM, so that it survives a mail or a printer.</summary>
internal static class NewKey
{
    private const int MostBytes = 512;
    private const int RandomDigits = 64;

    /// <summary>RFC 7468 allows a text before the block. It tells the person what the file is, and every client who made it.</summary>
    private static ReadOnlySpan<byte> FirstLine => RootLines.OfCommand;

    /// <summary>
    /// Begins the second line, which has 32 random bytes. The public key does not reveal them, even to a quantum computer.
    /// </summary>
    internal static ReadOnlySpan<byte> RandomLabel => "Random "u8;

    /// <summary>Makes one, for the caller to dispose.</summary>
    internal static SecretBytes Make()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        byte[] buffer = GC.AllocateArray<byte>(2 * MostBytes, pinned: true);
        try
        {
            Span<byte> encoded = buffer.AsSpan(MostBytes);
            Span<byte> text = buffer.AsSpan(0, MostBytes);
            FirstLine.CopyTo(text);
            RandomLabel.CopyTo(text[FirstLine.Length..]);
            int start = FirstLine.Length + RandomLabel.Length + RandomDigits + 1;
            RandomNumberGenerator.GetItems("0123456789abcdef"u8, text.Slice(FirstLine.Length + RandomLabel.Length, RandomDigits));
            text[start - 1] = (byte)'\n';
            if (
                !key.TryExportPkcs8PrivateKey(encoded, out int size)
                || !PemEncoding.TryWriteUtf8("PRIVATE KEY"u8, encoded[..size], text[start..], out int written)
            )
            {
                throw new CryptographicException("the new key is longer than a key on P-256 can be");
            }

            int end = start + written;
            text[end] = (byte)'\n';
            return new SecretBytes(text[..(end + 1)]);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(buffer);
        }
    }
}
