using Custodian.Node.Backup;
using Custodian.Node.Tests.Host;
using Custodian.Server;
using Microsoft.Extensions.Time.Testing;

namespace Custodian.Node.Tests.Operating;

/// <summary>An operator without Prometheus learns from the node's commands that its backups have stopped.</summary>
public sealed class BackupAgeTests : IDisposable
{
    private static readonly string[] s_limit = ["--override", "backup:max_age_days=7"];

    private readonly NodeOnDisk _node = new();

    [Fact]
    [Trait("Stage", "node")]
    public async Task StatusAndDoctor_LastBackupIsAMonthOld_WarnAndFailOnlyUnderTheSetting()
    {
        await using ServedNode served = await ServedNode.StartAsync();
        string[] status =
        [
            "status",
            $"--override=listen={served.Configuration.Listen}",
            $"--override=tls:certificate={served.Configuration.Tls.Files[0]}",
            $"--override=tls:key={served.Configuration.Tls.Files[1]}",
        ];
        await _node.RunAsync("init");
        Expect(ExitCode.Done, "backup    none yet", await _node.RunAsync([.. status, .. s_limit]));

        BackUp("old.db", daysAgo: 31);

        Expect(ExitCode.Done, "warning   backups are overdue", await _node.RunAsync(status));
        Expect(ExitCode.Findings, "31 days ago", await _node.RunAsync([.. status, .. s_limit]));
        Expect(ExitCode.Done, "weaker   a recent backup", await _node.RunAsync("doctor"));
        Expect(ExitCode.Findings, "UNFIT    a recent backup", await _node.RunAsync(["doctor", .. s_limit]));

        BackUp("newer.db", daysAgo: 3);

        (int Status, string Said) withinTheLimit = await _node.RunAsync([.. status, .. s_limit]);
        Expect(ExitCode.Done, "3 days ago", withinTheLimit);
        Assert.DoesNotContain("overdue", withinTheLimit.Said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("never made")]
    [InlineData("dated in the future")]
    public async Task Status_BackupHasNoUsableAge_Warns(string backup)
    {
        await _node.RunAsync("init");
        if (backup == "never made")
        {
            using Sql sql = _node.Database.OpenWriter();
            sql.Execute("UPDATE node SET created_ms = created_ms - 3 * 86400000");
        }
        else
        {
            BackUp("future.db", daysAgo: -400);
        }

        Expect(ExitCode.NotReady, "backups are overdue", await _node.RunAsync("status"));
    }

    [Fact]
    public async Task Verify_CopyIsAMonthOld_SaysSoAndFailsOnlyWithALimit()
    {
        await _node.RunAsync("init");
        string[] old = ["verify", "--file", BackUp("old.db", daysAgo: 31)];

        Expect(ExitCode.Done, "31 days ago", await _node.RunAsync(old));
        Expect(ExitCode.Findings, "older than --max-age-days", await _node.RunAsync([.. old, "--max-age-days", "7"]));
        Expect(ExitCode.Done, "sound", await _node.RunAsync([.. old, "--max-age-days", "32"]));
        Expect(ExitCode.Findings, "does not say when", await _node.RunAsync("verify", "--max-age-days", "7"));
    }

    public void Dispose() => _node.Dispose();

    private static void Expect(int status, string words, (int Status, string Said) run) =>
        Assert.True(run.Status == status && run.Said.Contains(words, StringComparison.Ordinal), $"exit status {run.Status}: {run.Said}");

    private string BackUp(string name, int daysAgo)
    {
        DatabaseBackup.Write(_node.Database, _node[name], new FakeTimeProvider(TimeProvider.System.GetUtcNow().AddDays(-daysAgo)));
        return _node[name];
    }
}
