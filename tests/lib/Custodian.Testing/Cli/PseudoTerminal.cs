using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Client.Tests.Cli;

/// <summary>A pseudo-terminal of the kernel. The test takes the place of the person.</summary>
internal sealed partial class PseudoTerminal : IDisposable
{
    private const int ReadWriteWithoutControl = 0x102;

    private readonly FileStream _person;

    // Keeps the device open. Otherwise its settings and the typed text would be lost between two programs that use it.
    private readonly FileStream _device;

    internal PseudoTerminal()
    {
        int descriptor = OpenMaster(ReadWriteWithoutControl);
        Span<byte> name = stackalloc byte[64];
        Assert.True(
            descriptor >= 0 && Grant(descriptor) == 0 && Unlock(descriptor) == 0 && Name(descriptor, name, (nuint)name.Length) == 0
        );
        Path = Encoding.ASCII.GetString(name[..name.IndexOf((byte)0)]);
        _person = new FileStream(new SafeFileHandle(descriptor, ownsHandle: true), FileAccess.ReadWrite, bufferSize: 0);
        _device = new FileStream(Path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, bufferSize: 0);
    }

    internal string Path { get; }

    /// <summary>Types a text.</summary>
    internal void Type(string text) => _person.Write(Encoding.UTF8.GetBytes(text));

    /// <summary>Waits until the screen ends with <paramref name="end"/>. Returns the text on the screen.</summary>
    internal Task<string> SeeAsync(string end) => SeeAsync(screen => screen.EndsWith(end, StringComparison.Ordinal), end);

    /// <summary>Waits until the screen matches. Returns the text on the screen.</summary>
    internal async Task<string> SeeAsync(Predicate<string> fits, string what)
    {
        StringBuilder screen = new();
        byte[] buffer = new byte[256];
        while (!fits(screen.ToString()))
        {
            int read = await ReadAsync(buffer, $"no \"{what}\" after: {screen}");
            screen.Append(Encoding.UTF8.GetString(buffer, 0, read));
        }

        return screen.ToString();
    }

    private async Task<int> ReadAsync(byte[] buffer, string otherwise)
    {
        try
        {
            return await Task.Run(() => _person.Read(buffer)).WaitAsync(Patience.Limit);
        }
        catch (TimeoutException)
        {
            throw new TimeoutException(otherwise);
        }
    }

    public void Dispose()
    {
        _device.Dispose();
        _person.Dispose();
    }

    [LibraryImport("libc", EntryPoint = "posix_openpt")]
    private static partial int OpenMaster(int flags);

    [LibraryImport("libc", EntryPoint = "grantpt")]
    private static partial int Grant(int descriptor);

    [LibraryImport("libc", EntryPoint = "unlockpt")]
    private static partial int Unlock(int descriptor);

    [LibraryImport("libc", EntryPoint = "ptsname_r")]
    private static partial int Name(int descriptor, Span<byte> name, nuint length);
}
