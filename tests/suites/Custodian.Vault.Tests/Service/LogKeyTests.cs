using System.Globalization;
using System.Runtime.InteropServices;
using Custodian.Vault.Service.Log;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Vault.Tests.Service;

public sealed class LogKeyTests : IDisposable
{
    /// <summary>The place of the private number in the file: after the first line, and after 36 bytes of other fields in base64.</summary>
    private const int FirstSecret = 28 + 48;

    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-log-key-").FullName;

    private string KeyFile => Path.Combine(_folder, "log.key");

    /// <summary>A string cannot be zeroed, so the file's text must never be one.</summary>
    [Fact]
    public void Load_OfANewKey_LeavesNoTextOfTheFileInMemory()
    {
        Assert.True(LogKey.Make(KeyFile));
        byte[] text = Pinned.Bytes(16);
        using (SafeFileHandle file = File.OpenHandle(KeyFile))
        {
            Assert.Equal(text.Length, RandomAccess.Read(file, text, FirstSecret));
        }

        byte[] wide = Pinned.Bytes(2 * text.Length);
        for (int i = 0; i < text.Length; i++)
        {
            wide[2 * i] = text[i];
        }

        using var key = LogKey.Load(KeyFile, Person.Vault);

        // Each is found once: here, in the test's own array.
        Assert.Equal(1, CountInMemory(text));
        Assert.Equal(1, CountInMemory(wide));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Counts the places where this process has some bytes.</summary>
    private static int CountInMemory(byte[] wanted)
    {
        byte[] chunk = Pinned.Bytes(1 << 20);
        long own = Marshal.UnsafeAddrOfPinnedArrayElement(chunk, 0);
        int count = 0;
        using SafeFileHandle memory = File.OpenHandle("/proc/self/mem");
        foreach (string[] fields in File.ReadAllLines("/proc/self/maps").Select(line => line.Split(' ', 6)).Where(IsWritable))
        {
            long[] bounds =
            [
                .. fields[0].Split('-').Select(bound => long.Parse(bound, NumberStyles.HexNumber, CultureInfo.InvariantCulture)),
            ];
            for (long at = bounds[0]; at < bounds[1]; at += chunk.Length - wanted.Length + 1)
            {
                ReadOnlySpan<byte> seen = chunk.AsSpan(0, Read(memory, chunk.AsSpan(0, (int)Math.Min(chunk.Length, bounds[1] - at)), at));
                for (int from = 0; seen[from..].IndexOf(wanted) is >= 0 and var found; from += found + 1)
                {
                    long address = at + from + found;
                    count += address >= own && address < own + chunk.Length ? 0 : 1;
                }
            }
        }

        return count;
    }

    private static bool IsWritable(string[] fields) => fields[1].StartsWith("rw", StringComparison.Ordinal);

    private static int Read(SafeFileHandle memory, Span<byte> buffer, long at)
    {
        try
        {
            return RandomAccess.Read(memory, buffer, at);
        }
        catch (IOException)
        {
            // The memory was given back meanwhile.
            return 0;
        }
    }
}
