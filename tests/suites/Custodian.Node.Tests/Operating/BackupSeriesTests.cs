using Custodian.Node.Tests.Host;
using Custodian.Server;
using Custodian.Server.Operating;

namespace Custodian.Node.Tests.Operating;

/// <summary>Tests <c>backup --keep</c>, which the packages' timers run.</summary>
public sealed class BackupSeriesTests : IDisposable
{
    private static readonly DateTimeOffset Monday = new(2027, 1, 4, 3, 0, 0, TimeSpan.Zero);

    private readonly TemporaryFolder _folder = new();

    private string Folder => _folder["scheduled"];

    [Fact]
    public async Task Accept_SeriesIsFull_RemovesOnlyItsOwnOldestBackup()
    {
        string ofLostDatabase = await AddAsync(Monday.AddDays(-9), createdMs: 2);
        string oldest = await AddAsync(Monday);
        string copyByHand = Path.Combine(Folder, $"kept-{Path.GetFileName(oldest)}");
        File.Copy(oldest, copyByHand);

        string[] newer = [await AddAsync(Monday.AddDays(1)), await AddAsync(Monday.AddDays(2))];

        Assert.Equal([ofLostDatabase, .. newer, copyByHand, Path.Combine(Folder, "newest")], List());
        Assert.Equal(newer[1], File.ResolveLinkTarget(Path.Combine(Folder, "newest"), returnFinalTarget: true)!.FullName);
    }

    [Fact]
    public async Task FindOldest_ClockWasAhead_IsNotTheBackupThatPassedLast()
    {
        string future = await AddAsync(Monday.AddYears(50));
        await AddAsync(Monday);

        using BackupSeries series = await OpenAsync();

        Assert.Equal(future, series.FindOldest());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Accept_ClockWasAheadOrBehind_KeepsThoseThatWereMadeLast(bool hasOrderFile)
    {
        await AddAsync(Monday.AddYears(10), keep: 3);
        if (!hasOrderFile)
        {
            File.Delete(Assert.Single(Directory.GetFiles(Folder, ".order-*")));
        }

        await AddAsync(Monday, keep: 3);
        string behind = await AddAsync(Monday.AddYears(-10), keep: 3);
        string[] last = [await AddAsync(Monday.AddDays(2), keep: 3), await AddAsync(Monday.AddDays(3), keep: 3)];

        Assert.Equal([behind, .. last, Path.Combine(Folder, "newest")], List());
    }

    [Fact]
    public async Task Series_TooLittleSpaceOrASecondRun_IsRefused()
    {
        using BackupSeries series = await OpenAsync();

        var full = Assert.Throws<OperatorException>(() => series.RequireSpace(_folder["custodian.db"], new DriveInfo(Folder).TotalSize));
        var busy = await Assert.ThrowsAsync<OperatorException>(() => OpenAsync());

        Assert.Contains("no backup was made or removed", full.Message, StringComparison.Ordinal);
        Assert.Contains("another process uses", busy.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Backup_DatabaseWasEdited_KeepsTheSoundBackupsAndLetsTheAlertFire()
    {
        using var node = new NodeOnDisk();
        string[] backup = ["backup", "--to", Folder, "--keep", "2"];
        await node.RunAsync("init");
        Assert.Equal(ExitCode.Usage, (await node.RunAsync("backup", "--to", Folder, "--keep", "1")).Status);
        Assert.Equal(ExitCode.Done, (await node.RunAsync(backup)).Status);
        Assert.Equal(ExitCode.Done, (await node.RunAsync(backup)).Status);
        string[] sound = List();
        Assert.NotNull(DataHistory.LastBackup(node.Database.Path));
        DataHistory.NoteBackup(node.Database.Path, Monday.AddYears(-1));
        using (Sql sql = node.Database.OpenWriter())
        {
            sql.Execute("DELETE FROM key_list");
        }

        Assert.Equal(ExitCode.Findings, (await node.RunAsync(backup)).Status);
        (int status, string said) = await node.RunAsync(backup);

        Assert.Equal(ExitCode.Findings, status);
        Assert.DoesNotContain("this is a copy", said, StringComparison.Ordinal);
        Assert.Equal(3, sound.Length);
        Assert.Equal([.. sound, Assert.Single(Directory.GetFiles(Folder, "unchecked-*"))], List());
        Assert.Equal(Monday.AddYears(-1), DataHistory.LastBackup(node.Database.Path));
        Assert.Equal(ExitCode.Done, (await node.RunAsync("verify", "--file", Path.Combine(Folder, "newest"))).Status);
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Backup_WrongPin_IsTriedOnceAndStillLeavesACopy()
    {
        using var node = new NodeOnDisk();
        await node.RunAsync("init");
        await File.WriteAllTextAsync(node["pin"], "another-pin");

        await node.RunAsync("backup", "--to", Folder, "--keep", "2");
        (_, string said) = await node.RunAsync("backup", "--to", Folder, "--keep", "2");

        Assert.Contains("it is not tried again", said, StringComparison.Ordinal);
        Assert.Contains("unchecked-", Assert.Single(List()), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private string[] List() =>
        [
            .. Directory
                .GetFileSystemEntries(Folder, "*", new EnumerationOptions { AttributesToSkip = FileAttributes.Hidden })
                .Order(StringComparer.Ordinal),
        ];

    private Task<BackupSeries> OpenAsync(long createdMs = 1, int keep = 2) =>
        BackupSeries.OpenAsync(
            Folder,
            keep,
            new("node-1", createdMs, NodeDatabase.Options(_folder["custodian.db"]), "audit", NodeDatabase.Options),
            CancellationToken.None
        );

    private async Task<string> AddAsync(DateTimeOffset made, long createdMs = 1, int keep = 2)
    {
        using BackupSeries series = await OpenAsync(createdMs, keep);
        await File.WriteAllTextAsync(series.Unchecked, "a backup");
        return series.Accept(made);
    }
}
