using System.Diagnostics.Metrics;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Custodian.Node.Tests.Host;
using Custodian.Node.Tests.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Operating;

/// <summary>An operator uses <c>custodian</c> with PostgreSQL.</summary>
[Trait("Stage", "node")]
public sealed class OperatingCommandTests : IDisposable
{
    private readonly NodeOnDisk _node = new();

    private DatabaseOptions Shared => _node.Database.OnPostgres();

    [Fact]
    public async Task Move_ThereAndBack_SaysWhatToChangeAndWhereTheDataWent()
    {
        Expect(0, "", await _node.RunAsync("init"));
        Expect(2, "database:postgres is missing", await _node.RunAsync("move", "--to", "postgres"));
        Expect(1, "not of node-2", await SharedAsync("move", "--to", "postgres", "--override", "node_id=node-2"));
        Assert.False(Shared.Exists());

        Expect(0, "a node on PostgreSQL needs witnesses", await SharedAsync("move", "--to", "postgres"));
        Expect(1, $"has moved to {Shared.Name}", await _node.RunAsync("status"));
        Expect(0, "has the newest schema", await SharedAsync("migrate"));

        Expect(0, "remove database:postgres from the settings", await SharedAsync("move", "--to", "sqlite"));
        Expect(1, $"has moved to {_node.Database.Name}", await SharedAsync("verify"));
        Expect(0, "sound", await _node.RunAsync("verify"));
    }

    [Fact]
    public async Task RestoreMark_DisabledSourceWhoseTargetIsLost_EnablesItAsARestoredCopy()
    {
        Expect(0, "", await SharedAsync("init"));
        Expect(0, "", await SharedAsync("move", "--to", "sqlite"));
        Expect(1, $"first move {_node.Database.Path} elsewhere", await SharedAsync("restore", "--mark"));
        File.Delete(_node.Database.Path);

        Expect(0, "marked", await SharedAsync("restore", "--mark"));

        Assert.True(await WithStoreAsync(store => Task.FromResult(store.Restore.AwaitsAcceptance)));
    }

    [Fact]
    public async Task Commands_OnTheSchemaWithoutSheets_AskForMigrate_ButVerifyReadsIt()
    {
        Expect(0, "", await SharedAsync("init"));
        Shared.Edit(
            $"DROP TABLE ended_logins, notice_addresses, notice_mails, notice_webhooks, sheet_keys; UPDATE log_head SET schema = {NodeSchema.WithSheets - 1}"
        );

        var refused = await Assert.ThrowsAsync<StorageException>(() => WithStoreAsync(Task.FromResult));
        Assert.Contains("has the older schema 5; run 'migrate'", refused.Message, StringComparison.Ordinal);
        Expect(1, "run 'migrate'", await SharedAsync("restore", "--mark"));
        Expect(0, "sound", await SharedAsync("verify"));

        Expect(0, "had schema 5", await SharedAsync("migrate"));

        Expect(0, "marked", await SharedAsync("restore", "--mark"));
        Expect(0, "sound", await SharedAsync("verify"));
    }

    [Fact]
    public async Task Move_OlderSchema_UpgradesItFirst()
    {
        Expect(0, "", await _node.RunAsync("init"));
        using (Sql sql = _node.Database.OpenWriter())
        {
            sql.Execute(StoreFolder.BackTo(4));
        }

        Expect(0, "the next start of 'serve' upgrades it", await _node.RunAsync("migrate"));
        Expect(0, "upgrading the schema", await SharedAsync("move", "--to", "postgres"));
        Assert.Equal(NodeSchema.Current.Newest, NodeDatabase.SchemaOf(Shared));
    }

    [Fact]
    public async Task BackupAndRestoreFrom_OnPostgres_PointToItsOwnTools()
    {
        Expect(2, "pg_dump", await SharedAsync("backup", "--to", _node["backup.db"]));
        Expect(2, "'custodian restore --mark'", await SharedAsync("restore", "--from", _node["node.json"]));
        Expect(2, "cannot be given together", await SharedAsync("restore", "--mark", "--from", _node["node.json"]));
        Assert.False(File.Exists(_node["backup.db"]));
    }

    [Fact]
    public async Task RestoreMark_OnPostgres_LimitsRecordsInANewEpochUntilAcceptedBesideAReplica()
    {
        Expect(0, "", await SharedAsync("init"));
        Expect(3, "add --mark", await SharedAsync("restore", "--accept", "yes"));
        (AccountId account, long epoch) = await WithStoreAsync(async store =>
            ((await store.AddNewAsync()).Account, Shared.Read(sql => store.Log.ReadEpoch(sql)))
        );

        (int status, string said) = await SharedAsync("restore", "--mark", "--json");

        Assert.Equal(0, status);
        string words = (string)JsonNode.Parse(said)!["accept"]!;
        Assert.Equal(
            (true, 1u, true),
            await WithStoreAsync(async store =>
                (
                    store.Restore.AwaitsAcceptance,
                    (await store.ReadAsync(account)).Records[0].AttemptsRemaining,
                    Shared.Read(sql => store.Log.ReadEpoch(sql)) > epoch
                )
            )
        );
        Shared.Edit(
            $"INSERT INTO replicas (id, host, seen_ms, until_ms, known_schema, is_ready, report) VALUES ('1', 'one', 0, {long.MaxValue}, 5, 0, '')"
        );
        Expect(1, "stop all of them", await SharedAsync("restore", "--mark"));
        Expect(0, "accepted", await SharedAsync("restore", "--accept", words));
        Assert.False(await WithStoreAsync(store => Task.FromResult(store.Restore.AwaitsAcceptance)));
    }

    [Fact]
    public async Task Doctor_OnPostgres_SaysWhatAFailoverForgetsOrWhyItCannotAsk()
    {
        Assert.Contains("guessed attempts are free again", (await SharedAsync("doctor")).Said, StringComparison.Ordinal);

        (int status, string said) = await SharedAsync("doctor", "--override", "database:postgres:database=other");

        Expect(5, "check database:postgres:database", (status, said));
        Assert.Contains("a node can serve with this token", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DoctorInitAndMove_DatabaseInLatin1_RefuseAndLeaveNothing()
    {
        string[] latin1 = ["--override", $"database:postgres:database={Shared.MakeDatabase("LATIN1")}"];

        Expect(5, "ENCODING 'UTF8'", await SharedAsync(["doctor", .. latin1]));
        Expect(1, "ENCODING 'UTF8'", await SharedAsync(["init", .. latin1]));
        Expect(0, "", await _node.RunAsync("init"));
        Expect(1, "ENCODING 'UTF8'", await SharedAsync(["move", "--to", "postgres", .. latin1]));
        Expect(0, "sound", await _node.RunAsync("verify"));
    }

    [Fact]
    public async Task Serve_NodeIsOnLatin1Already_RefusesAndItsDataCanMove()
    {
        string[] latin1 = ["--override", $"database:postgres:database={Shared.MakeDatabase("UTF8")}"];
        using X509Certificate2 certificate = OwnCertificate.Make("node-1", TimeSpan.FromDays(365));
        OwnCertificate.Write(certificate, _node[""]);
        Expect(0, "", await SharedAsync(["init", .. latin1]));
        Shared.TurnToLatin1();

        string[] serve = ["serve", "--override", "database:postgres:accept_unnoticed_rollback=true", .. latin1];
        Expect(1, "ENCODING 'UTF8'", await SharedAsync(serve).WaitAsync(Patience.Limit));

        Expect(0, "", await SharedAsync(["move", "--to", "sqlite", .. latin1]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void BackupAge_OnPostgres_IsNotMeasured(bool isShared)
    {
        using ServiceProvider services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        IMeterFactory meters = services.GetRequiredService<IMeterFactory>();
        using var measured = new Measured(meters);
        Directory.CreateDirectory(_node["data"]);

        DataMetrics.Measure(
            meters.Create(NodeMeter.Name),
            "custodian",
            isShared ? Shared : _node.Database,
            DateTimeOffset.UnixEpoch,
            TimeProvider.System
        );
        measured.Observe();

        Assert.Equal(!isShared, measured.All.Any(measure => measure.What == "custodian.backup.age"));
    }

    public void Dispose() => _node.Dispose();

    private static void Expect(int status, string words, (int Status, string Said) run) =>
        Assert.True(run.Status == status && run.Said.Contains(words, StringComparison.Ordinal), $"exit status {run.Status}: {run.Said}");

    private Task<(int Status, string Said)> SharedAsync(params string[] command) =>
        _node.RunAsync([
            command[0],
            .. TestDatabase.Settings(_node["data"]).SelectMany(setting => (string[])["--override", setting]),
            .. command[1..],
        ]);

    private async Task<T> WithStoreAsync<T>(Func<NodeStore, Task<T>> act)
    {
        await using LocalHsm hsm = await LocalHsm.OpenAsync(_node.Token.Options(), CancellationToken.None);
        await using NodeStore store = await StoreFolder.OpenAsync(Shared, hsm);
        return await act(store);
    }
}
