using Custodian.Server.Data;
using Custodian.Server.Data.Sqlite;
using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Notices;
using Microsoft.Extensions.DependencyInjection;
using SQLitePCL;

namespace Custodian.Vault.Tests.Service;

/// <summary>When expired data is deleted, and how. The bank's ask to Anna expires after 90 days.</summary>
public sealed class ExpiryTests : ServedVaultTests
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await Device.AskAsync(_vault.ClientFor("bank"), _anna.Person, "your passport, please");
        await _vault.TidyAsync();
    }

    [Fact]
    [Trait("Database", "Both")]
    [Trait("Stage", "vault")]
    public async Task Tidy_RestartedEveryTwoDays_DeletesAfterThreeDaysInAll()
    {
        await RestartAsync(stopped: 400 * Day);
        await RunAsync(2 * Day);
        Assert.Equal(1, Count("asks"));

        await RestartAsync(stopped: TimeSpan.FromMinutes(1));
        await RunAsync(2 * Day);

        Assert.Equal(0, Count("asks"));
    }

    [Fact]
    public async Task Tidy_SwitchedOffEveryNight_DeletesLateButNeverEarly()
    {
        await RunAsync(80 * Day);
        int day = 80;
        for (; day < 200 && Count("asks") > 0; day++)
        {
            _clock.DateAhead += TimeSpan.FromHours(16);
            await using Housekeeping started = await StartHousekeepingAsync();
            _clock.Advance(TimeSpan.FromHours(8));
            await started.TidyAsync();
        }

        // Six days of running time take this vault 18 days.
        Assert.InRange(day, 90, 90 + 18);
    }

    [Fact]
    public async Task Tidy_EachStartHasAnOldDateAtFirst_StillDeletes()
    {
        for (int day = 0; day < 4; day++)
        {
            _clock.DateAhead = -400 * Day;
            await using Housekeeping started = await StartHousekeepingAsync();
            _clock.DateAhead = 400 * Day;
            _clock.Advance(TimeSpan.FromMinutes(5));
            await started.TidyAsync();
            _clock.Advance(Day);
            await started.TidyAsync();
        }

        Assert.Equal(0, Count("asks"));
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Tidy_LeadersThatTakeTurns_CountEachDayOnce()
    {
        _clock.DateAhead = 400 * Day;
        await using Housekeeping one = await StartHousekeepingAsync();
        await using Housekeeping other = await StartHousekeepingAsync();
        List<long> asks = [];

        foreach (Housekeeping leader in (Housekeeping[])[one, other, one, other])
        {
            await leader.TidyAsync();
            _clock.Advance(0.9 * Day);
            await leader.TidyAsync();
            asks.Add(Count("asks"));
        }

        Assert.Equal([1, 1, 1, 0], asks);
    }

    [Fact]
    public async Task Tidy_DateWrongTwiceForTwoDaysAfterAStop_DeletesNothing()
    {
        await RunAsync(10 * Day);
        foreach (int ahead in (int[])[400, 0, 400, 0, 0])
        {
            _clock.DateAhead = ahead * Day;
            await using Housekeeping started = await StartHousekeepingAsync();
            _clock.Advance(2 * Day);
            await started.TidyAsync();
        }

        Assert.Equal(1, Count("asks"));
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Tidy_AfterAnOldBackupIsCopiedIntoPlace_WaitsThreeDaysFromTheAcceptance()
    {
        await RunAsync(10 * Day);
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        await RestartAsync(stopped: 400 * Day, CopyIntoPlace);
        await RunAsync(10 * Day);

        await _vault.Runtime.Store.Restore.AcceptAsync(default);
        await Eventually.HoldsAsync(() => _vault.Services.GetRequiredService<OwnLog>().IsWhole);
        await _vault.TidyAsync();
        await RunAsync(2 * Day);
        Assert.Equal(1, Count("asks"));

        await RunAsync(2 * Day);
        Assert.Equal(0, Count("asks"));

        void CopyIntoPlace()
        {
            _folder.DeleteDatabase();
            File.Copy(_folder.At("backup/vault.db"), _folder.At("data/vault.db"));
        }
    }

    [Theory]
    [InlineData("asks", 50, "INSERT INTO asks SELECT 100 + i, ask_id, owner, asker, asked_ms, zeroblob(65536) FROM asks, n")]
    [InlineData("reads", 1000, "INSERT INTO reads SELECT 100 + i, randomblob(32), randomblob(16), 1 FROM n")]
    [InlineData("tab_halves", 1000, "INSERT INTO tab_halves SELECT i, randomblob(32), x'00', x'00', 1 FROM n")]
    [InlineData("uploads", 1000, "INSERT INTO uploads SELECT i, x'00', randomblob(32), 1, hex(randomblob(16)), 1, 0 FROM n")]
    [InlineData("accounts", 30, "INSERT INTO accounts SELECT 100 + i, randomblob(32), 1, x'', zeroblob(1 << 17), 1, 1, 0, 0, 0 FROM n")]
    public async Task Tidy_MuchIsDueAtOnce_DeletesItInSteps(string table, int rows, string insert)
    {
        _folder.Edit($"WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {rows}) {insert}");

        List<int> steps = await CountChangesAsync(table, () => RunAsync(100 * Day));

        Assert.InRange(steps.Sum(), rows, int.MaxValue);
        Assert.InRange(steps.Max(), 1, rows / 3);
    }

    [Fact]
    public async Task Tidy_ManyLargeGrantsHaveExpired_DeletesTheirKeysInSteps()
    {
        await _anna.GrantWithOneConsentAsync(await _anna.PutAsync("passport"u8.ToArray()), readers: 2);

        List<int> steps = await CountChangesAsync("grants", () => RunAsync(100 * Day));

        Assert.Equal([1, 1], steps.Where(rows => rows > 0));
    }

    private long Count(string table) => _folder.Database.Read(sql => sql.Number($"SELECT count(*) FROM {table}"));

    private Task RunAsync(TimeSpan time)
    {
        _clock.Advance(time);
        return _vault.TidyAsync();
    }

    private async Task RestartAsync(TimeSpan stopped, Action? meanwhile = null)
    {
        await _vault.DisposeAsync();
        meanwhile?.Invoke();
        _clock.DateAhead += stopped;
        _vault = await ServedVault.StartAsync(_folder, _clock);
        await _vault.TidyAsync();
    }

    /// <summary>The housekeeping of another process, after its first round. The vault's own one stops.</summary>
    private async Task<Housekeeping> StartHousekeepingAsync()
    {
        await _vault.Services.GetRequiredService<Housekeeping>().StopAsync(default);
        var started = ActivatorUtilities.CreateInstance<Housekeeping>(_vault.Services, Leadership.Sole);
        await started.TidyAsync();
        return started;
    }

    /// <summary>Returns how many rows of a table each transaction has changed.</summary>
    private async Task<List<int>> CountChangesAsync(string table, Func<Task> work)
    {
        List<int> steps = [0];
        await WatchAsync(
            (_, _, _, changed, _) => steps[^1] += changed == table ? 1 : 0,
            _ =>
            {
                steps.Add(0);
                return 0;
            }
        );
        await work();
        await WatchAsync(null, null);
        return steps;

        Task WatchAsync(strdelegate_update? changed, delegate_commit? committed) =>
            _vault.Runtime.Store.Database.WriteAsync(
                sql =>
                {
                    raw.sqlite3_update_hook(((SqliteFile)sql).Handle, changed, v: null);
                    raw.sqlite3_commit_hook(((SqliteFile)sql).Handle, committed, v: null);
                },
                WriteTurn.Patient,
                CancellationToken.None
            );
    }
}
