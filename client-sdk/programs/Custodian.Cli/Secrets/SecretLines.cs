using System.Security.Cryptography;

namespace Custodian.Cli.Secrets;

/// <summary>Secrets from standard input, one a line, for scripts.</summary>
internal static class SecretLines
{
    /// <summary>The most bytes that all lines may have together.</summary>
    internal const int MaxBytes = 16 * 1024;

    /// <summary>
    /// Reads <paramref name="count"/> lines. It stops after the last of them, so that the writer need not close its end; the last one may
    /// lack its line break. A break is <c>\n</c> or <c>\r\n</c>, and no part of the secret. Empty lines after the last one do not count:
    /// editors write them. <see cref="FileText"/> says how the characters are encoded.
    /// </summary>
    /// <exception cref="CommandFailedException">There are too few or too many lines, or one is too long, empty, or no text.</exception>
    internal static async Task<ImmutableArray<SecretText>> ReadAsync(Stream input, int count, CancellationToken cancellation)
    {
        byte[] buffer = GC.AllocateArray<byte>(MaxBytes + 1, pinned: true);
        try
        {
            int length = await FillAsync(input, buffer, count, cancellation);
            if (length == 0)
            {
                throw WrongCount(count);
            }

            using SecretText text = FileText.Decode(buffer.AsSpan(0, length));
            return Split(text.Span, count);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(buffer);
        }
    }

    private static async Task<int> FillAsync(Stream input, byte[] buffer, int count, CancellationToken cancellation)
    {
        int length = 0;
        while (FileText.CountLineBreaks(buffer.AsSpan(0, length)) < count)
        {
            if (length == buffer.Length)
            {
                throw CommandFailedException.Usage($"the secret on standard input is longer than {MaxBytes} bytes");
            }

            // A pipe's read does not notice a cancellation by itself.
            int read = await input.ReadAsync(buffer.AsMemory(length), cancellation).AsTask().WaitAsync(cancellation);
            if (read == 0)
            {
                break;
            }

            length += read;
        }

        return length;
    }

    private static ImmutableArray<SecretText> Split(ReadOnlySpan<char> lines, int count)
    {
        List<SecretText> secrets = [];
        try
        {
            while (!lines.IsEmpty && secrets.Count < count)
            {
                int end = lines.IndexOf('\n');
                ReadOnlySpan<char> line = end < 0 ? lines : lines[..end];
                secrets.Add(SecretText.Copy(line.EndsWith('\r') ? line[..^1] : line));
                lines = end < 0 ? [] : lines[(end + 1)..];
            }

            return secrets.Count == count && lines.Trim("\r\n").IsEmpty ? [.. secrets] : throw WrongCount(count);
        }
        catch
        {
            secrets.ForEach(s => s.Dispose());
            throw;
        }
    }

    private static CommandFailedException WrongCount(int count) =>
        CommandFailedException.Usage(
            count == 1 ? "standard input must hold the secret, in one line" : $"standard input must hold {count} secrets, one a line",
            count == 1 ? "printf '%s' \"$secret\" | custody ... --secret-stdin" : "the old secret is line 1, the new one line 2"
        );
}
