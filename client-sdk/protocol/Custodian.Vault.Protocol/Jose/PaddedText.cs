using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Pads data with 0x80 and then zeros, up to a multiple of 4096 bytes. So the length of a ciphertext tells little about the data.
/// </summary>
internal static class PaddedText
{
    internal const int Block = 4096;
    internal const byte Mark = 0x80;

    /// <summary>The padded length of data of this length.</summary>
    internal static long PaddedLength(long length) => ((length / Block) + 1) * Block;

    /// <summary>A padded copy, pinned.</summary>
    internal static byte[] Pad(ReadOnlySpan<byte> data)
    {
        byte[] padded = Pinned.Bytes((int)PaddedLength(data.Length));
        data.CopyTo(padded);
        padded[data.Length] = Mark;
        return padded;
    }

    /// <summary>The number of bytes of data in the last block; -1 if its padding breaks the format.</summary>
    internal static int DataIn(ReadOnlySpan<byte> lastBlock)
    {
        int mark = lastBlock.LastIndexOfAnyExcept((byte)0);
        return mark >= 0 && lastBlock[mark] == Mark ? mark : -1;
    }

    /// <summary>Pads the data and encrypts it with <paramref name="seal"/>. Zeroes the data and the padded copy.</summary>
    internal static string Seal(byte[] data, Func<byte[], string> seal)
    {
        byte[] padded = Pad(data);
        try
        {
            return seal(padded);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(padded);
            CryptographicOperations.ZeroMemory(data);
        }
    }

    /// <summary>Reads the JSON in a decrypted, padded array and zeroes the array.</summary>
    internal static T Read<T>(byte[] padded, string name, Func<JsonFields, T> read)
    {
        try
        {
            return JsonFields.Read(Unpad(padded, name), name, read);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(padded);
        }
    }

    /// <summary>The text in a decrypted, padded array.</summary>
    internal static string ReadAscii(byte[] padded, string name) => Encoding.ASCII.GetString(Unpad(padded, name).Span);

    /// <summary>The data in a padded array.</summary>
    internal static ReadOnlyMemory<byte> Unpad(byte[] padded, string name)
    {
        int data = padded.Length > 0 && padded.Length % Block == 0 ? DataIn(padded.AsSpan(^Block..)) : -1;
        return data >= 0 ? padded.AsMemory(0, padded.Length - Block + data) : throw new VaultFormatException(name, "padded to 4096 bytes");
    }
}
