using System.Runtime.InteropServices;

namespace Custodian.Hsm.Tpm;

/// <summary>
/// Lets a node and its commands take turns at an emulator. The kernel gives each user of a chip its own slots for keys. An emulator has
/// only three for all, and two processes at once would use them up.
/// </summary>
internal readonly partial record struct EmulatorLock(int Descriptor) : IDisposable
{
    public const string FileName = "tpm-emulator.lock";

    /// <summary>Waits for the turn. With any other TPM, or before the folder is there, it does nothing.</summary>
    public static EmulatorLock Take(TpmOptions options)
    {
        const int CreateReadOnlyCloseOnExec = 0x40 | 0x8_0000;
        const int OwnerOnly = 0x180;
        const int Exclusive = 2;
        const int Interrupted = 4;
        var isEmulator = options.Tcti.Split(':')[0] is "swtpm" or "mssim";
        var descriptor = isEmulator ? Open(Path.Combine(options.Folder, FileName), CreateReadOnlyCloseOnExec, OwnerOnly) : -1;
        while (descriptor >= 0 && Lock(descriptor, Exclusive) != 0 && Marshal.GetLastPInvokeError() == Interrupted)
        {
            // A signal has ended the wait.
        }
        return new(descriptor);
    }

    public void Dispose() => _ = Descriptor < 0 ? 0 : Close(Descriptor);

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags, int mode);

    [LibraryImport("libc", EntryPoint = "flock", SetLastError = true)]
    private static partial int Lock(int descriptor, int operation);

    [LibraryImport("libc", EntryPoint = "close")]
    private static partial int Close(int descriptor);
}
