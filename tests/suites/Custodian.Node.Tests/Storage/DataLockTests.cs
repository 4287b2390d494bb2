using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using Custodian.Server.Files;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Node.Tests.Storage;

/// <summary>Programs that use a database share its folder. A program that replaces the database has the folder alone.</summary>
public sealed class DataLockTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-lock-").FullName;

    [Fact]
    public async Task Take_WhileOthersUseTheDatabase_IsRefusedUntilTheLastIsGone()
    {
        using DataLock? first = DataLock.TryShare(_folder);
        using (DataLock? second = DataLock.TryShare(_folder))
        {
            Assert.NotNull(first);
            Assert.NotNull(second);
            Assert.Null(await TakeAsync());
        }

        Assert.Null(await TakeAsync());
        first.Dispose();
        using DataLock? alone = await TakeAsync();
        Assert.NotNull(alone);
        Assert.Null(DataLock.TryShare(_folder));
        Assert.Null(await TakeAsync());
    }

    [Fact]
    public async Task Take_OtherCommandEndsSoon_WaitsForItsEnd()
    {
        DataLock status = DataLock.TryShare(_folder)!;
        Task<DataLock?> waiting = DataLock.TryTakeAloneAsync(_folder, Patience.Limit, CancellationToken.None);
        Assert.False(waiting.IsCompleted);

        status.Dispose();

        using DataLock? alone = await waiting;
        Assert.NotNull(alone);
    }

    /// <summary>If a node is killed, its HSM process may live longer.</summary>
    [Fact]
    public async Task Dispose_ProcessThatItsHolderStartedStillRuns_FreesTheFolder()
    {
        DataLock shared = DataLock.TryShare(_folder)!;
        using Process child = Process.Start(new ProcessStartInfo("cat") { RedirectStandardInput = true })!;
        shared.Dispose();

        using DataLock? alone = await TakeAsync();

        Assert.False(child.HasExited);
        Assert.NotNull(alone);
        child.StandardInput.Close();
        await child.WaitForExitAsync();
    }

    /// <summary>A process that is being started has copies of all open files until it runs its own program.</summary>
    [Fact]
    public async Task Dispose_ProcessIsJustBeingStarted_FreesTheFolder()
    {
        DataLock shared = DataLock.TryShare(_folder)!;
        string link = Directory.GetFileSystemEntries("/proc/self/fd").First(link => new FileInfo(link).LinkTarget == _folder);
        using var copy = new SafeFileHandle(Duplicate(int.Parse(Path.GetFileName(link), CultureInfo.InvariantCulture)), ownsHandle: true);
        Assert.False(copy.IsInvalid);
        shared.Dispose();

        using DataLock? alone = await TakeAsync();

        Assert.NotNull(alone);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private Task<DataLock?> TakeAsync() => DataLock.TryTakeAloneAsync(_folder, TimeSpan.Zero, CancellationToken.None);

    [DllImport("libc", EntryPoint = "dup")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Duplicate(int file);
}
