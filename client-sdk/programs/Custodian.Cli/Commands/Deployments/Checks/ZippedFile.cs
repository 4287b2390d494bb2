using System.Buffers.Binary;
using System.IO.Compression;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <summary>
/// One file of a ZIP archive that every program reads in the same way. The format can name a file twice, and can have two directories.
/// <see cref="ZipArchive"/> and the browsers then find different files, so this reads only the plain layout (PKWARE's APPNOTE, 4.3).
/// </summary>
/// <param name="Size">That of the content, as the directory states it.</param>
internal sealed record ZippedFile(string Name, bool IsDeflated, long Size, ArraySegment<byte> Stored)
{
    private const int EndSize = 22;
    private const int EntrySize = 46;
    private const int HeaderSize = 30;

    /// <summary>The flags for the level of compression, for sizes after the content, and for names in UTF-8.</summary>
    private const int HarmlessFlags = 0x080E;

    /// <summary>Chromium looks so far from the end for a further directory.</summary>
    private const int SearchedBytes = 0x10400;

    /// <param name="package">A .zip, .xpi or .crx.</param>
    /// <exception cref="InvalidDataException">It has another layout.</exception>
    /// <exception cref="ArgumentException">A length leads out of the file.</exception>
    internal static List<ZippedFile> ReadAll(byte[] package)
    {
        // A .crx has its signatures before the archive: "Cr24", the format's version, their length, and they themselves.
        ArraySegment<byte> zip = new ArraySegment<byte>(package).Slice(package.StartsWith("Cr24"u8) ? 12 + Long(package, 8) : 0);
        ArraySegment<byte> end = zip.Slice(zip.Count - EndSize);
        Require(end.AsSpan().StartsWith("PK\u0005\u0006\0\0\0\0"u8) && Short(end, 20) == 0, "it does not end as a ZIP archive does");
        Require(package.AsSpan(Math.Max(0, package.Length - SearchedBytes)).IndexOf("PK\u0006\u0007"u8) < 0, "it has a second directory");
        int directory = Long(end, 16);
        Require(zip.Count - EndSize - directory == Long(end, 12), "its directory is not at its end");

        List<ZippedFile> files = [];
        int next = 0;
        for (ArraySegment<byte> rest = zip.Slice(directory, Long(end, 12)); rest.Count > 0; )
        {
            // A file may have its sizes after its content.
            Require(Long(rest, 42) - next is 0 || (files.Count > 0 && Long(rest, 42) - next is 12 or 16), "it has bytes between its files");
            files.Add(Read(rest, zip.Slice(0, directory).Slice(Long(rest, 42))));
            next = files[^1].Stored.Offset + files[^1].Stored.Count - zip.Offset;
            rest = rest.Slice(EntrySize + Short(rest, 28) + Short(rest, 30) + Short(rest, 32));
        }

        Require(files.Count == Short(end, 8) && files.Count == Short(end, 10), "its directory states another number of files");
        return files;
    }

    /// <summary>The content; null if it is longer than the limit, or than the directory states.</summary>
    internal byte[]? Content(int limit)
    {
        using MemoryStream stored = new(Stored.Array!, Stored.Offset, Stored.Count);
        using Stream stream = IsDeflated ? new DeflateStream(stored, CompressionMode.Decompress) : stored;
        byte[] content = new byte[limit + 1];
        int length = stream.ReadAtLeast(content, content.Length, throwOnEndOfStream: false);
        return length <= limit && length == Size ? content[..length] : null;
    }

    /// <param name="entry">Begins with the file's entry in the directory.</param>
    /// <param name="header">Begins with the file's own header.</param>
    private static ZippedFile Read(ReadOnlySpan<byte> entry, ArraySegment<byte> header)
    {
        ReadOnlySpan<byte> name = entry.Slice(EntrySize, Short(entry, 28));
        Require(entry.StartsWith("PK\u0001\u0002"u8) && header.AsSpan().StartsWith("PK\u0003\u0004"u8), "it is damaged");
        Require(Short(entry, 34) == 0, "a file is in another part of the archive");
        Require((Short(entry, 8) & ~HarmlessFlags) == 0 && Short(entry, 10) is 0 or 8, "a file is encrypted, or compressed in a rare way");
        Require(
            entry[8..12].SequenceEqual(header.Slice(6, 4)) && name.SequenceEqual(header.Slice(HeaderSize, Short(header, 26))),
            "a file's header differs from the directory"
        );
        for (var extra = entry.Slice(EntrySize + name.Length, Short(entry, 30)); !extra.IsEmpty; extra = extra[(4 + Short(extra, 2))..])
        {
            // These have times and owners. Another one can give the file a second name.
            Require(Short(extra, 0) is 0x000A or 0x5455 or 0x7875, "a file has an unknown extra field");
        }

        ArraySegment<byte> stored = header.Slice(HeaderSize + name.Length + Short(header, 28), Long(entry, 20));
        return new ZippedFile(Encoding.UTF8.GetString(name), Short(entry, 10) == 8, Long(entry, 24), stored);
    }

    private static int Short(ReadOnlySpan<byte> bytes, int at) => BinaryPrimitives.ReadUInt16LittleEndian(bytes[at..]);

    /// <summary>A number past any package stays past it, and leaves room for sums.</summary>
    private static int Long(ReadOnlySpan<byte> bytes, int at) =>
        (int)Math.Min(BinaryPrimitives.ReadUInt32LittleEndian(bytes[at..]), 1 << 30);

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new InvalidDataException(otherwise);
        }
    }
}
