using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A separate, small file system that a test can fill or make read-only. Needs root.</summary>
internal sealed class SmallDisk : IAsyncDisposable
{
    private readonly List<string> _fillers = [];

    private SmallDisk(string folder) => Folder = folder;

    /// <summary>The mount point.</summary>
    internal string Folder { get; }

    internal static bool IsPossible { get; } = GetEffectiveUser() == 0;

    /// <summary>Mounts a file system over a new folder.</summary>
    internal static async Task<SmallDisk> MountAsync(int kibibytes)
    {
        string folder = Directory.CreateTempSubdirectory("custodian-disk-").FullName;
        string size = string.Create(CultureInfo.InvariantCulture, $"size={kibibytes}k,mode=0700");
        Expect.Success(await ChildProcess.RunAsync("mount", ["-t", "tmpfs", "-o", size, "custodian-test", folder]));
        return new SmallDisk(folder);
    }

    /// <summary>Fills the file system.</summary>
    internal void Fill()
    {
        string file = Path.Combine(Folder, $"filler-{_fillers.Count}");
        _fillers.Add(file);
        using FileStream stream = new(file, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0);
        byte[] block = new byte[4096];
        try
        {
            while (true)
            {
                stream.Write(block);
            }
        }
        catch (IOException)
        {
            // The file system is full.
        }
    }

    /// <summary>Deletes the files that <see cref="Fill"/> made.</summary>
    internal void MakeRoom()
    {
        _fillers.ForEach(File.Delete);
        _fillers.Clear();
    }

    /// <summary>Makes the file system read-only or writable. Fails while a file on it is open for writing.</summary>
    internal async Task SetReadOnlyAsync(bool isReadOnly) =>
        Expect.Success(await ChildProcess.RunAsync("mount", ["-o", isReadOnly ? "remount,ro" : "remount,rw", Folder]));

    public async ValueTask DisposeAsync()
    {
        // The lazy option is needed, because a process that was just killed may still have a file open.
        if (await ChildProcess.RunAsync("umount", ["-l", Folder]) is { ExitCode: not 0 } failed)
        {
            AfterTheTestAttribute.Fail($"{Folder} cannot be unmounted: {failed.All}");
            return;
        }

        Directory.Delete(Folder);
    }

    [DllImport("libc", EntryPoint = "geteuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern uint GetEffectiveUser();
}

/// <summary>A test that mounts a <see cref="SmallDisk"/>. It is skipped with a reason if that is not allowed.</summary>
internal sealed class SmallDiskFactAttribute : FactAttribute
{
    public SmallDiskFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (!SmallDisk.IsPossible)
        {
            Skip = "needs root, to mount a small file system";
        }
    }
}
