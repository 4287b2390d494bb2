using System.Globalization;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Hsm.Tests.Pins;

/// <summary>Reads the memory of another process, as an attacker does who may trace it.</summary>
internal static class HostMemory
{
    private const int PageSize = 4096;
    private const int BufferSize = 4 << 20;
    private const long MaxSearched = 512L << 20;

    /// <summary>Finds these bytes in the writable memory of a process. Returns the kernel's flags for each place.</summary>
    internal static IReadOnlyList<string> Holding(int processId, byte[] wanted) => Holding(processId, [wanted])[0];

    /// <summary>The same for several byte strings at once.</summary>
    internal static IReadOnlyList<IReadOnlyList<string>> Holding(int processId, byte[][] wanted)
    {
        if (processId == Environment.ProcessId)
        {
            // This process may have forbidden access to its memory, because an HSM in it evaluates in memory.
            OwnProcess.MayBeDumped = true;
        }
        List<string>[] found = [.. wanted.Select(_ => new List<string>())];
        var read = 0L;
        using var memory = File.OpenHandle($"/proc/{processId}/mem");
        var buffer = new byte[BufferSize];
        foreach (var region in Regions(processId))
        {
            read += Search(memory, region, buffer, wanted, found);
        }
        Assert.True(read > 0, $"nothing of the memory of process {processId} could be read");
        return found;
    }

    // Some regions reserve terabytes, so each is searched only up to a limit. Pages that do not exist give an error and are skipped.
    private static long Search(
        SafeFileHandle memory,
        (long From, long To, string Flags) region,
        byte[] buffer,
        byte[][] wanted,
        List<string>[] found
    )
    {
        var (read, kept, most) = (0L, 0, wanted.Max(w => w.Length) - 1);
        var end = Math.Min(region.To, region.From + MaxSearched);
        for (var at = region.From; at < end; )
        {
            var length = ReadPiece(memory, buffer.AsSpan(kept, (int)Math.Min(buffer.Length - kept, end - at)), at);
            var piece = buffer.AsSpan(0, kept + length);
            for (var i = 0; i < wanted.Length; i++)
            {
                found[i].AddRange(Enumerable.Repeat(region.Flags, Count(piece, wanted[i], kept)));
            }
            read += length;

            // A value may begin in this piece and end in the next one.
            kept = length > 0 ? Math.Min(most, piece.Length) : 0;
            piece[^kept..].CopyTo(buffer);
            at += length > 0 ? length : PageSize;
        }
        return read;
    }

    /// <summary>How often a value occurs, without places that end in the first bytes: they were counted before.</summary>
    private static int Count(ReadOnlySpan<byte> piece, byte[] wanted, int countedBefore)
    {
        var count = 0;
        for (var from = Math.Max(0, countedBefore - wanted.Length + 1); piece[from..].IndexOf(wanted) is >= 0 and var at; from += at + 1)
        {
            count++;
        }
        return count;
    }

    /// <summary>
    /// Writable regions with the kernel's flags. "dd" means that core dumps leave the region out, "lo" that it is locked.
    /// </summary>
    private static IEnumerable<(long From, long To, string Flags)> Regions(int processId)
    {
        var (from, to, writable) = (0L, 0L, false);
        foreach (var line in File.ReadLines($"/proc/{processId}/smaps"))
        {
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (words[0] == "VmFlags:")
            {
                if (writable)
                {
                    yield return (from, to, line);
                }
            }
            else if (!words[0].EndsWith(':'))
            {
                var bounds = words[0].Split('-').Select(b => long.Parse(b, NumberStyles.HexNumber, CultureInfo.InvariantCulture)).ToArray();
                (from, to, writable) = (bounds[0], bounds[1], words[1].StartsWith("rw", StringComparison.Ordinal));
            }
        }
    }

    /// <returns>The number of bytes read; 0 if the first page cannot be read.</returns>
    private static int ReadPiece(SafeFileHandle memory, Span<byte> piece, long at)
    {
        try
        {
            return RandomAccess.Read(memory, piece, at);
        }
        catch (IOException)
        {
            return 0;
        }
    }
}
