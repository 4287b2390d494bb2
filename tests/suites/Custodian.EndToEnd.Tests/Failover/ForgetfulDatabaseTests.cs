using Custodian.EndToEnd.Tests.Failover.Servers;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A server does not start on a PostgreSQL that may forget what it has confirmed, unless its operator accepts that.</summary>
[Collection(RegionFactAttribute.Collection)]
[Trait("Stage", "endtoend-failover")]
public sealed class ForgetfulDatabaseTests(ITestOutputHelper output)
{
    private const string AtCrash = "database:postgres:accept_loss_at_crash";
    private const string AtFailover = "database:postgres:accept_loss_at_failover";

    /// <summary>The servers of a region run without fsync, and their settings accept that.</summary>
    [RegionFact]
    public async Task ServeAndStatus_WithoutFsync_FailAndNameTheSetting()
    {
        await using Region region = await Region.StartAsync(output);

        foreach (ReplicatedServer server in region.Servers)
        {
            await AssertRefusedAsync(server, AtCrash, $"--override={AtCrash}=false");
        }
    }

    [RegionFact]
    public async Task ServeAndStatus_StandbyBecomesAsynchronous_FailUnlessThePrimaryIsAloneOrThatIsAccepted()
    {
        await using Region region = await Region.StartSmallAsync(output);
        (PostgresServer primary, PostgresServer standby) = (region.Database.Primary, region.Database.Standbys[0]);
        string[] onlyThePrimary = [$"--override=database:postgres:hosts:1={primary.EndPoint}"];
        await primary.ReadAsync<bool>("ALTER SYSTEM SET synchronous_standby_names = ''");
        await primary.ReadAsync<bool>("SELECT pg_reload_conf()");
        await primary.UntilAsync<int>("SELECT 1 FROM pg_stat_replication WHERE sync_state = 'async'");

        await AssertRefusedAsync(region.Node, AtFailover, onlyThePrimary);
        Expect.Success(await StatusAsync(region.Node, $"--override={AtFailover}=true"));

        // The standby is down, and only a backup streams. The list of hosts still shows that there is a standby.
        await standby.KillAsync();
        using var backup = new TemporaryFolder();
        await using ChildProcess streaming = ChildProcess.Start("pg_receivewal", ["-d", primary.ConnectionInfo, "-D", backup.Path]);
        await primary.UntilAsync<int>("SELECT 1 FROM pg_stat_replication HAVING array_agg(application_name) = '{pg_receivewal}'");

        await AssertRefusedAsync(region.Node, AtFailover);
        Expect.Success(await StatusAsync(region.Node, onlyThePrimary));

        // Behind one address, only the standby's slot shows it.
        await primary.ReadAsync<string>("SELECT slot_name::text FROM pg_create_physical_replication_slot('standby')");
        await AssertRefusedAsync(region.Node, AtFailover, onlyThePrimary);
    }

    private static Task<ProcessOutcome> StatusAsync(ReplicatedServer server, params string[] options) =>
        server.Command.RunAsync(["status", $"--override=listen={server.Replicas[0].EndPoint}", .. options]);

    private static async Task AssertRefusedAsync(ReplicatedServer server, string setting, params string[] options)
    {
        Expect.Says(setting, Expect.ExitCode(5, await StatusAsync(server, options)));
        Expect.Says(setting, Expect.ExitCode(1, await server.Command.RunAsync(["serve", .. options])));
    }
}
