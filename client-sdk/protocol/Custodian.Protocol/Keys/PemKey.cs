using System.Text;

namespace Custodian.Protocol;

/// <summary>Reads and writes the PEM form of a private P-256 key. The text stays in pinned buffers, which are zeroed.</summary>
internal static class PemKey
{
    // A P-256 key in PKCS#8 PEM takes 241 characters.
    private const int Longest = 512;

    /// <summary>Reads a key. The caller disposes it.</summary>
    /// <exception cref="CryptographicException">It is no P-256 key.</exception>
    internal static ECDsa Read(ReadOnlySpan<byte> pem)
    {
        char[] characters = GC.AllocateArray<char>(pem.Length, pinned: true);
        var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(characters.AsSpan(0, Encoding.UTF8.GetChars(pem, characters)));
            return key.KeySize == 256 ? key : throw new CryptographicException("the key is not on P-256");
        }
        catch (Exception error)
        {
            key.Dispose();
            throw error is ArgumentException ? new CryptographicException("there is no key in PEM", error) : error;
        }
        finally
        {
            Array.Clear(characters);
            FreedMemory.Wipe();
        }
    }

    /// <summary>Hands the key in PEM, with a line break at its end, to <paramref name="write"/>. Zeroes the text afterwards.</summary>
    internal static void Write(ECDsa key, Action<byte[]> write)
    {
        char[] characters = GC.AllocateArray<char>(Longest, pinned: true);
        byte[]? pem = null;
        try
        {
            int length = key.TryExportPkcs8PrivateKeyPem(characters, out int written)
                ? written
                : throw new CryptographicException("the key is longer than expected");
            characters[length++] = '\n';
            pem = Pinned.Bytes(length);
            Encoding.ASCII.GetBytes(characters.AsSpan(0, length), pem);
            write(pem);
        }
        finally
        {
            Array.Clear(characters);
            CryptographicOperations.ZeroMemory(pem);
            FreedMemory.Wipe();
        }
    }
}
