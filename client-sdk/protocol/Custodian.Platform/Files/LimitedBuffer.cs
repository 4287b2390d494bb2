namespace Custodian.Platform;

/// <summary>Collects what is copied into it, up to a limit. It counts the bytes, because a pipe or a device has no length.</summary>
internal sealed class LimitedBuffer(string name, ReadLimit limit) : MemoryStream
{
    /// <summary>Reads a stream to its end, as UTF-8 or in the encoding that its byte-order mark names.</summary>
    internal static async Task<string> ReadTextAsync(Stream source, string name, ReadLimit limit, CancellationToken cancellation)
    {
        using LimitedBuffer content = For(source, name, limit);
        await source.CopyToAsync(content, cancellation).ConfigureAwait(false);
        return content.ToText();
    }

    /// <summary>An empty buffer for a stream. If the stream has a length, it is refused before anything is read.</summary>
    internal static LimitedBuffer For(Stream source, string name, ReadLimit limit) =>
        source.CanSeek && source.Length > (int)limit ? throw new TooLargeException(name, (int)limit) : new(name, limit);

    internal string ToText()
    {
        using StreamReader reader = new(new MemoryStream(GetBuffer(), 0, (int)Length));
        return reader.ReadToEnd();
    }

    /// <summary>In a class that derives from <see cref="MemoryStream"/>, the other ways to write a block all end here.</summary>
    public override void Write(byte[] buffer, int offset, int count)
    {
        TooLargeException.ThrowIfPast(name, Length + count, (int)limit);
        base.Write(buffer, offset, count);
    }
}
