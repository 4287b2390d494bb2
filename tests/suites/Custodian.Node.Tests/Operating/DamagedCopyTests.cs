using Custodian.Node.Tests.Host;
using Custodian.Server;

namespace Custodian.Node.Tests.Operating;

/// <summary>A restore costs users their attempts and newer records, so a damaged copy must never lead to one.</summary>
public sealed class DamagedCopyTests : IDisposable
{
    private const string AdviceForACopy = "not the server's own database";
    private const string AdviceToRestore = "backup in place|'custodian restore'|restore (a|the|the newest) backup|--with-findings|destroy";

    private readonly NodeOnDisk _node = new();

    private string Copy => _node["copy.db"];

    [Theory]
    [InlineData(0)]
    [InlineData(10_000)]
    public async Task VerifyAndRestore_CopyIsCutShort_AdviseAnotherCopy(int length)
    {
        await BackUpAsync();
        await File.WriteAllBytesAsync(Copy, (await File.ReadAllBytesAsync(Copy))[..length]);

        AssertAdvisesAnotherCopy(await _node.RunAsync("verify", "--hsm", "--file", Copy));
        AssertAdvisesAnotherCopy(await _node.RunAsync("restore", "--from", Copy, "--replace"));
    }

    [Theory]
    [InlineData("DELETE FROM node")]
    [InlineData("UPDATE node SET secrets = x'00'")]
    [InlineData("PRAGMA user_version = 99")]
    [InlineData("DELETE FROM key_list")]
    [InlineData("CREATE TABLE other (id INTEGER)")]
    [InlineData("UPDATE audit SET entry = x'00'")]
    public async Task Verify_CopyIsDamaged_AdvisesAnotherCopy(string damage)
    {
        await BackUpAsync();
        Edit(_node.Database with { Path = Copy }, damage);

        AssertAdvisesAnotherCopy(await _node.RunAsync("verify", "--hsm", "--file", Copy));
        Assert.DoesNotMatch(AdviceToRestore, (await _node.RunAsync("verify", "--file", Copy, "--json")).Said);
    }

    [Theory]
    [InlineData("DELETE FROM node")]
    [InlineData("DELETE FROM key_list")]
    public async Task Verify_OwnDatabaseIsDamaged_StillAdvisesARestore(string damage)
    {
        await _node.RunAsync("init");
        Edit(_node.Database, damage);

        Assert.Matches(AdviceToRestore, (await _node.RunAsync("verify", "--file", _node.Database.Path)).Said);
    }

    public void Dispose() => _node.Dispose();

    private static void AssertAdvisesAnotherCopy((int Status, string Said) run)
    {
        Assert.NotEqual(ExitCode.Done, run.Status);
        Assert.DoesNotMatch(AdviceToRestore, run.Said);
        Assert.Contains(AdviceForACopy, run.Said, StringComparison.Ordinal);
    }

    private static void Edit(DatabaseOptions database, string statement)
    {
        using Sql sql = database.OpenWriter();
        sql.Execute(statement);
    }

    private async Task BackUpAsync()
    {
        await _node.RunAsync("init");
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("backup", "--to", Copy)).Status);
    }
}
