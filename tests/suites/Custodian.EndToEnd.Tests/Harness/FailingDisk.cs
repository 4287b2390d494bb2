using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// An ext4 file system on a loop device that can fail, freeze or lose power. Its image lies on a file system of its own. If that one is
/// full, a write to a hole of the image fails, as on a disk with bad blocks. Needs root.
/// </summary>
internal sealed class FailingDisk : IAsyncDisposable
{
    /// <summary>The kernel commits and writes back only on request. The reserved blocks belong to a group that has no members.</summary>
    private const string Options = $"loop,errors=remount-ro,commit=600,noauto_da_alloc,resuid={Reserve},resgid={Reserve}";

    private const string Reserve = "54321";

    private readonly SmallDisk _below;
    private readonly int _mebibytes;

    private FailingDisk(SmallDisk below, int mebibytes) => (_below, _mebibytes) = (below, mebibytes);

    /// <summary>The mount point.</summary>
    internal string Folder { get; } = Directory.CreateTempSubdirectory("custodian-disk-").FullName;

    internal static bool IsPossible { get; } =
        SmallDisk.IsPossible && File.Exists("/dev/loop-control") && Installed.Find("mkfs.ext4") is not null;

    /// <summary>The arguments of <c>setpriv</c> for a program that may use the reserved blocks, as root usually may.</summary>
    internal static string[] WithReserve { get; } = ["--groups", Reserve];

    /// <summary>The same for one that can neither use them nor pass over permissions. It can still read the test's own files.</summary>
    internal static string[] AsOrdinaryUser { get; } = ["--inh-caps=-all", "--bounding-set=-sys_resource,-dac_override,-dac_read_search"];

    private string Image => Path.Combine(_below.Folder, "image");

    internal string this[string name] => Path.Combine(Folder, name);

    /// <summary>Creates a file system and mounts it over a new folder. It takes memory only for what is written.</summary>
    internal static async Task<FailingDisk> MakeAsync(int mebibytes = 64)
    {
        var disk = new FailingDisk(await SmallDisk.MountAsync(1024 * (mebibytes + 1)), mebibytes);
        await RunAsync("mkfs.ext4", "-q", "-b", "4096", "-N", "512", "-E", "lazy_itable_init=0", disk.Image, $"{mebibytes}M");
        await disk.MountAsync();
        return disk;
    }

    /// <summary>Triggers an error in the file system. After that it is read-only.</summary>
    internal Task FailAsync() => TellKernelAsync("trigger_fs_error", "1");

    /// <summary>From now on, each write to a block that is free now fails. Only a sync reports that. It works once for each mount.</summary>
    /// <param name="isSynced">Whether the disk first gets all that the cache holds.</param>
    internal async Task FailFreeBlocksAsync(bool isSynced = true)
    {
        await (isSynced ? RunAsync("sync", "--file-system", Folder) : Task.CompletedTask);
        await RunAsync("fallocate", "--length", $"{_mebibytes}M", Image);
        await RunAsync("fstrim", Folder);
        _below.Fill();
    }

    /// <summary>Lets writes succeed again. The cache still hides what was lost.</summary>
    internal void Heal() => _below.MakeRoom();

    /// <summary>Heals the disk and mounts it again, so that readers see what is really on it. No file on it may be open.</summary>
    internal async Task RepairAsync()
    {
        Heal();
        await RunAsync("umount", Folder);
        await MountAsync();
    }

    /// <summary>Drops all that nobody has synced, and mounts the disk again. No file on it may be open.</summary>
    internal async Task CutPowerAsync()
    {
        const uint ShutDown = 0x8004587D;
        uint withoutFlush = 2;
        int folder = Open(Encoding.UTF8.GetBytes(Folder + "\0"), 0x80000);
        Assert.Equal(0, Control(folder, ShutDown, ref withoutFlush));
        Assert.Equal(0, Close(folder));

        // A process that another test is just starting may have a copy of the descriptor.
        await Eventually.HoldsAsync(async () => (await ChildProcess.RunAsync("umount", [Folder])).ExitCode == 0);
        await MountAsync();
    }

    /// <summary>Makes every write hang until the result is disposed. Dispose it before the processes that use the disk.</summary>
    internal async Task<IAsyncDisposable> FreezeAsync()
    {
        await RunAsync("fsfreeze", "--freeze", Folder);
        return new Frost(Folder);
    }

    /// <summary>Fills the disk with a file.</summary>
    /// <param name="user"><see cref="WithReserve"/> or <see cref="AsOrdinaryUser"/>.</param>
    internal async Task FillAsync(string[] user)
    {
        string[] fill = ["dd", "if=/dev/zero", $"of={this["filler"]}", "bs=4096", "oflag=append", "conv=notrunc"];
        for (int round = 0; round < 2; round++)
        {
            // The kernel frees some blocks when it writes the others.
            Expect.ExitCode(1, await ChildProcess.RunAsync("setpriv", [.. user, .. fill]));
            await RunAsync("sync", "--file-system", Folder);
        }
    }

    /// <summary>Makes empty files until the disk has no inode left.</summary>
    internal void UseUpInodes() =>
        Assert.Throws<IOException>(() =>
            Enumerable.Range(0, 1000).ToList().ForEach(_ => File.Create(this[$"{Guid.NewGuid():n}"]).Dispose())
        );

    public async ValueTask DisposeAsync()
    {
        if (await ChildProcess.RunAsync("umount", ["-l", Folder]) is { ExitCode: not 0 } failed)
        {
            AfterTheTestAttribute.Fail($"{Folder} cannot be unmounted: {failed.All}");
            return;
        }

        Directory.Delete(Folder);
        await _below.DisposeAsync();
    }

    private static async Task RunAsync(string program, params string[] arguments) =>
        Expect.Success(await ChildProcess.RunAsync(program, arguments));

    private async Task MountAsync()
    {
        await RunAsync("mount", "-o", Options, Image, Folder);

        // Otherwise ext4 sets blocks aside for small files, and fstrim leaves them out.
        await TellKernelAsync("mb_stream_req", "0");
    }

    private async Task TellKernelAsync(string setting, string value)
    {
        string device = Expect.Success(await ChildProcess.RunAsync("findmnt", ["-n", "-o", "SOURCE", Folder])).Output.Trim();
        await File.WriteAllTextAsync($"/sys/fs/ext4/{Path.GetFileName(device)}/{setting}", value);
    }

    [DllImport("libc", EntryPoint = "open")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open(byte[] pathWithNul, int flags);

    [DllImport("libc", EntryPoint = "ioctl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Control(int descriptor, nuint request, ref uint argument);

    [DllImport("libc", EntryPoint = "close")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Close(int descriptor);

    private sealed class Frost(string folder) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync() => await RunAsync("fsfreeze", "--unfreeze", folder);
    }
}

/// <summary>A test that mounts a <see cref="FailingDisk"/>. It is skipped with a reason if that is not possible.</summary>
internal sealed class FailingDiskFactAttribute : FactAttribute
{
    public FailingDiskFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (!FailingDisk.IsPossible)
        {
            Skip = "needs root, a loop device and mkfs.ext4";
        }
    }
}
