using Custodian.Node.Host;
using Custodian.Node.Tests.Host;
using Custodian.Node.Tests.Storage;
using Custodian.Server;

namespace Custodian.Node.Tests.Operating;

/// <summary>The operator's commands on an older database must not destroy what a newer one has, or needs.</summary>
public sealed class OlderDatabaseTests : IDisposable
{
    private const string Issuer = "https://login.example";

    private readonly NodeOnDisk _node = new();

    private string Folder => _node["scheduled"];

    [Fact]
    public async Task BackupWithKeep_AfterARestore_SetsTheNewerBackupAsideAndStatusNamesIt()
    {
        await _node.RunAsync("init");
        string monday = await BackUpAsync();
        await EnrolAsync();
        byte[] tuesday = await File.ReadAllBytesAsync(await BackUpAsync());
        PutInPlace(monday);
        await AcceptAsync();

        for (int night = 0; night < 3; night++)
        {
            await BackUpAsync();
        }

        string aside = Assert.Single(Directory.GetFiles(Folder, "newer-*"));
        Assert.Equal(tuesday, await File.ReadAllBytesAsync(aside));
        Assert.Equal(2, Directory.GetFiles(Folder, "2*").Length);
        Assert.Contains(aside, (await _node.RunAsync("status")).Said, StringComparison.Ordinal);
        File.Delete(aside);
        Assert.DoesNotContain(aside, (await _node.RunAsync("status")).Said, StringComparison.Ordinal);
    }

    /// <summary>The last backup of a failing disk has findings, but it may be the only one with the newest records.</summary>
    [Fact]
    public async Task BackupWithKeep_AfterARestore_DoesNotOverwriteANewerUncheckedBackup()
    {
        await _node.RunAsync("init");
        string monday = await BackUpAsync();
        await EnrolAsync();
        using (Sql sql = _node.Database.OpenWriter())
        {
            sql.Execute("DELETE FROM key_list");
        }

        Assert.Equal(ExitCode.Findings, (await _node.RunAsync("backup", "--to", Folder, "--keep", "2")).Status);
        byte[] tuesday = await File.ReadAllBytesAsync(Assert.Single(Directory.GetFiles(Folder, "unchecked-*")));
        PutInPlace(monday);

        await BackUpAsync();

        Assert.Equal(tuesday, await File.ReadAllBytesAsync(Assert.Single(Directory.GetFiles(Folder, "newer-*"))));
    }

    [Fact]
    public async Task BackupWithKeep_OneOfTheSeriesCannotBeRead_SetsItAside()
    {
        await _node.RunAsync("init");
        await File.WriteAllTextAsync(await BackUpAsync(), "damaged");

        await BackUpAsync();

        Assert.Equal("damaged", await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(Folder, "newer-*"))));
    }

    [Theory]
    [Trait("Stage", "node")]
    [InlineData("keys retire --purpose audit --version 1 --yes")]
    [InlineData($"account destroy --set acme --issuer {Issuer} --subject anna --yes")]
    [InlineData($"account destroy --all --issuer {Issuer} --subject anna --yes")]
    public async Task Command_ThatDestroys_IsRefusedUntilTheLossIsAccepted(string command)
    {
        await _node.RunAsync("init");
        await EnrolAsync();
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("keys", "rotate", "--purpose", "audit")).Status);
        PutInPlace(await BackUpAsync());

        (int status, string said) = await _node.RunAsync(command.Split(' '));

        Assert.True(status == ExitCode.Failed && said.Contains("restore --accept", StringComparison.Ordinal), said);
        await AcceptAsync();
        (status, said) = await _node.RunAsync(command.Split(' '));
        Assert.True(status == ExitCode.Done, said);
    }

    public void Dispose() => _node.Dispose();

    private async Task<string> BackUpAsync()
    {
        (int status, string said) = await _node.RunAsync("backup", "--to", Folder, "--keep", "2");
        Assert.True(status == ExitCode.Done, said);
        return File.ResolveLinkTarget(Path.Combine(Folder, "newest"), returnFinalTarget: true)!.FullName;
    }

    private async Task EnrolAsync()
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None);
        var account = AccountId.Derive(runtime.Configuration.Sets[0], Issuer, "anna");
        await runtime.Store.AddAsync(account, Samples.Record(account));
    }

    private void PutInPlace(string backup)
    {
        Array.ForEach(Directory.GetFiles(_node["data"], "custodian.db*"), File.Delete);
        File.Copy(backup, _node.Database.Path);
    }

    private async Task AcceptAsync()
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None);
        await runtime.Store.Restore.AcceptAsync(CancellationToken.None);
    }
}
