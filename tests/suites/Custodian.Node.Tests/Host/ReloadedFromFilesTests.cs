using System.Diagnostics;
using Custodian.Server.Files;

namespace Custodian.Node.Tests.Host;

public sealed class ReloadedFromFilesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-files-").FullName;

    /// <summary>As on a network file system whose server is gone: a pipe that nobody writes to.</summary>
    [Fact]
    public async Task Read_AnotherReadHangs_GivesTheLastValueAndSaysSoOnce()
    {
        string path = Path.Combine(_folder, "value");
        await File.WriteAllTextAsync(path, "good");
        List<Exception> reported = [];
        var file = new ReloadedFromFiles<string>(
            [path],
            contents => System.Text.Encoding.UTF8.GetString(contents[0]),
            "none",
            reported.Add
        );
        Assert.Equal("good", file.Read());
        File.Delete(path);
        using (Process made = Process.Start("mkfifo", [path]))
        {
            await made.WaitForExitAsync();
        }

        Task<string>[] reads = [Task.Run(file.Read), Task.Run(file.Read)];
        Task<string> answered = await Task.WhenAny(reads).WaitAsync(Patience.Limit);

        Assert.Equal("good", await answered);
        Assert.Equal("good", file.Read());
        Assert.Single(reported);
        await using (FileStream pipe = await Task.Run(() => new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite)))
        {
            pipe.Write("better"u8);
        }

        Assert.Equal("better", await reads.Single(read => read != answered));
        Assert.Single(reported);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
