using System.Buffers;
using System.Buffers.Text;
using System.Security.Cryptography;

namespace Custodian.Cli.Files;

/// <summary>
/// The owner key of a record as a file of one line: <c>custody-owner-key-v1</c>, a blank, and the 32 bytes in base64. It replaces or
/// deletes the record without the user's secret (protocol.md section 7), and is written with mode 0600.
/// </summary>
internal static class OwnerKeyFile
{
    private const int KeySize = 32;

    private static ReadOnlySpan<byte> Mark => "custody-owner-key-v1 "u8;

    private static ReadOnlySpan<byte> ByteOrderMark => "\uFEFF"u8;

    /// <summary>Reads an owner key, for the caller to dispose.</summary>
    /// <exception cref="CommandFailedException">The file cannot be read, or holds no owner key.</exception>
    internal static SecretBytes Read(string path) =>
        SecretFile.Read(path, content =>
            Parse(content)
            ?? throw CommandFailedException.Usage($"{path} is no owner key", "it is the file that --owner-key wrote when you enrolled")
        );

    /// <summary>Writes an owner key to the place that was claimed for it.</summary>
    /// <returns>See <see cref="PrivateFile.Commit"/>.</returns>
    /// <exception cref="CommandFailedException">The file cannot be written.</exception>
    internal static string? Write(PrivateFile file, SecretBytes ownerKey)
    {
        Span<byte> key = stackalloc byte[KeySize];
        byte[] line = GC.AllocateArray<byte>(Mark.Length + Base64.GetMaxEncodedToUtf8Length(KeySize) + 1, pinned: true);
        try
        {
            ownerKey.CopyTo(key);
            Mark.CopyTo(line);
            _ = Base64.EncodeToUtf8(key, line.AsSpan(Mark.Length), out _, out _);
            line[^1] = (byte)'\n';
            return file.Commit(line);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
            CryptographicOperations.ZeroMemory(line);
        }
    }

    /// <summary>
    /// Writes the owner key of a record that is stored already. After a failure the command goes on, because the record is in
    /// effect even if the disk fails.
    /// </summary>
    /// <param name="file">The place that was claimed; null for none.</param>
    /// <param name="ownerKey">The owner key.</param>
    /// <returns>The file's full name; null if it was not written.</returns>
    internal static string? WriteOrWarn(PrivateFile? file, SecretBytes ownerKey, Reporter reporter)
    {
        try
        {
            reporter.WarnIfUnsynced(file is null ? null : Write(file, ownerKey));
            return file?.FullPath;
        }
        catch (CommandFailedException failure)
        {
            reporter.LeaveUndone(
                $"the owner key is not written: {failure.Message}",
                "the key is enrolled, and its secret recovers it; custody recover KEY --owner-key FILE gets the owner key again"
            );
            return null;
        }
    }

    /// <summary>
    /// Reads the line; null when it is not one, spelled as <see cref="Write"/> spells it. An editor may have put a byte-order mark before
    /// it.
    /// </summary>
    internal static SecretBytes? Parse(ReadOnlySpan<byte> content)
    {
        ReadOnlySpan<byte> line = (content.StartsWith(ByteOrderMark) ? content[ByteOrderMark.Length..] : content).TrimEnd("\r\n"u8);
        return line.StartsWith(Mark) ? Decode(line[Mark.Length..]) : null;
    }

    /// <summary>The decoder forgives blanks between the characters and bits that belong to no byte; this file has one spelling.</summary>
    private static SecretBytes? Decode(ReadOnlySpan<byte> base64)
    {
        Span<byte> key = stackalloc byte[KeySize];
        Span<byte> again = stackalloc byte[Base64.GetMaxEncodedToUtf8Length(KeySize)];
        try
        {
            return
                Base64.DecodeFromUtf8(base64, key, out _, out int written) == OperationStatus.Done
                && written == KeySize
                && Base64.EncodeToUtf8(key, again, out _, out _) == OperationStatus.Done
                && CryptographicOperations.FixedTimeEquals(again, base64)
                ? new SecretBytes(key)
                : null;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
            CryptographicOperations.ZeroMemory(again);
        }
    }
}
