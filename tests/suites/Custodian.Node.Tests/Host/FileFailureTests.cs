using System.Runtime.InteropServices;
using Custodian.Server.Files;

namespace Custodian.Node.Tests.Host;

/// <summary>Tests the messages about files that a command cannot read.</summary>
public sealed partial class FileFailureTests : IDisposable
{
    private const uint Nobody = 65534;

    private readonly TemporaryFolder _folder = new();

    /// <summary>The package's commands run as a user who may not look into root's folders, where operators often put a backup.</summary>
    [Fact]
    public void DescribeMissing_FolderIsClosedToThisUser_DoesNotDenyTheFile()
    {
        string closed = Directory.CreateDirectory(_folder["closed"]).FullName;
        string file = Path.Combine(closed, "backup.db");
        File.WriteAllText(file, "");
        File.SetUnixFileMode(closed, UnixFileMode.None);

        string said = AsNobody(() => File.Exists(file) ? "it exists" : FileFailure.DescribeMissing(file));

        File.SetUnixFileMode(closed, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        Assert.Contains($"may not look into the folder of {file}; ", said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("missing/file")]
    [InlineData("file/below")]
    [InlineData("folder")]
    public void DescribeMissing_NoSuchFile_SaysSo(string name)
    {
        File.WriteAllText(_folder["file"], "");
        Directory.CreateDirectory(_folder["folder"]);

        Assert.Equal($"there is no file {_folder[name]}", FileFailure.DescribeMissing(_folder[name]));
    }

    [Theory]
    [InlineData("data")]
    [InlineData("data/custodian.db")]
    public void RequireDatabase_DataIsClosedToThisUser_AdvisesChownAndNotInit(string closed)
    {
        const UnixFileMode Open = (UnixFileMode)0b111_101_101;
        using var settings = new SettingsFolder();
        var configuration = settings.Load($"data={_folder["data"]}");
        Directory.CreateDirectory(_folder["data"], Open);
        File.SetUnixFileMode(_folder["."], Open);
        File.WriteAllText(_folder["data/custodian.db"], "");
        File.SetUnixFileMode(_folder[closed], UnixFileMode.None);

        string said = AsNobody(() => Record.Exception(configuration.RequireDatabase)?.Message ?? "");

        File.SetUnixFileMode(_folder[closed], Open);
        Assert.Contains($"'chown -R custodian: {_folder["data"]}'", said, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Linux keeps the user for files by thread. So a thread of its own can have another one, also when root runs the tests.</summary>
    private static string AsNobody(Func<string> act)
    {
        string result = "";
        var thread = new Thread(() =>
        {
            _ = SetFileSystemUser(Nobody);
            result = act();
        });
        thread.Start();
        thread.Join();
        return result;
    }

    [LibraryImport("libc", EntryPoint = "setfsuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetFileSystemUser(uint user);
}
