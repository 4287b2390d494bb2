namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// A file system that can be made to fail. It then becomes read-only while a node writes to it, as ext4 does on a failing disk. Needs root
/// and a loop device.
/// </summary>
internal sealed class FailingDisk : IAsyncDisposable
{
    private const long Size = 16 * 1024 * 1024;

    private readonly string _image;

    private FailingDisk(string folder) => (Folder, _image) = (folder, folder + ".image");

    /// <summary>The mount point.</summary>
    internal string Folder { get; }

    internal static bool IsPossible { get; } =
        SmallDisk.IsPossible && File.Exists("/dev/loop-control") && Installed.Find("mkfs.ext4") is not null;

    /// <summary>Creates a file system and mounts it over a new folder.</summary>
    internal static async Task<FailingDisk> MakeAsync()
    {
        var disk = new FailingDisk(Directory.CreateTempSubdirectory("custodian-disk-").FullName);
        using (FileStream image = File.Create(disk._image))
        {
            image.SetLength(Size);
        }

        Expect.Success(await ChildProcess.RunAsync("mkfs.ext4", ["-q", disk._image]));
        await disk.MountAsync();
        return disk;
    }

    /// <summary>Triggers an error in the file system. After that it is read-only.</summary>
    internal async Task FailAsync()
    {
        string device = Expect.Success(await ChildProcess.RunAsync("findmnt", ["-n", "-o", "SOURCE", Folder])).Output.Trim();
        await File.WriteAllTextAsync($"/sys/fs/ext4/{Path.GetFileName(device)}/trigger_fs_error", "1");
    }

    /// <summary>Mounts the file system again, as an operator does after a repair. No file on it may be open.</summary>
    internal async Task RepairAsync()
    {
        Expect.Success(await ChildProcess.RunAsync("umount", [Folder]));
        await MountAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (await ChildProcess.RunAsync("umount", ["-l", Folder]) is { ExitCode: not 0 } failed)
        {
            AfterTheTestAttribute.Fail($"{Folder} cannot be unmounted: {failed.All}");
            return;
        }

        Directory.Delete(Folder);
        File.Delete(_image);
    }

    private async Task MountAsync() =>
        Expect.Success(await ChildProcess.RunAsync("mount", ["-o", "loop,errors=remount-ro", _image, Folder]));
}

/// <summary>A test that mounts a <see cref="FailingDisk"/>. It is skipped with a reason if that is not possible.</summary>
internal sealed class FailingDiskFactAttribute : FactAttribute
{
    public FailingDiskFactAttribute()
    {
        if (!FailingDisk.IsPossible)
        {
            Skip = "needs root, a loop device and mkfs.ext4";
        }
    }
}
