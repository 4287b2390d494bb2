using System.Diagnostics.Metrics;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Operating;
using Custodian.Server.Replicas;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Operating;

/// <summary>A rolling upgrade. This program is the older one; the newer one has a further step in its schema.</summary>
[Trait("Stage", "node")]
public sealed class MigrateTests : IDisposable
{
    private static readonly int Former = NodeSchema.Current.Newest;

    private readonly StoreFolder _folder = new(isShared: true);
    private readonly Meter _meter = new("test");

    private DatabaseOptions Older => _folder.Options;

    private DatabaseOptions Newer => WithStep(Older);

    [Fact]
    public async Task Serve_NewProgramOnTheFormerSchema_MigratesNothingAndGoesOnAfterMigrate()
    {
        await using Database serving = Serve(Newer);
        await serving.WriteAsync(sql => sql.Run("DELETE FROM free_slots"), WriteTurn.Patient, CancellationToken.None);
        Assert.Equal(Former, NodeDatabase.SchemaOf(Older));

        Assert.Equal(Former, MigrateCommand.Run(Newer));

        await serving.WriteAsync(
            sql => sql.Run($"INSERT INTO step_{Former + 1} (id) VALUES (1)"),
            WriteTurn.Patient,
            CancellationToken.None
        );
        Assert.Equal(Former + 1, MigrateCommand.Run(Newer));
    }

    [Fact]
    public async Task Serve_OnTheSchemaWithoutEndedLoginsAndNotices_TakesWrites_AndHasTheTablesAfterMigrate()
    {
        _folder.Tamper(
            $"DROP TABLE ended_logins, notice_addresses, notice_mails, notice_webhooks, sheet_keys; UPDATE log_head SET schema = {NodeSchema.WithEndedLogins - 1}"
        );
        await using NodeStore store = _folder.Open();
        store.NoticeWays = new NoticeWays(Mail: true, [ClientRecord.Set.Value]);
        await EnrolAndDestroyAsync("ann");
        Assert.False(await store.Database.ReadAsync(store.IsMigrated, CancellationToken.None));

        MigrateCommand.Run(_folder.Options);

        await EnrolAndDestroyAsync("ben");
        Assert.True(await store.Database.ReadAsync(store.IsMigrated, CancellationToken.None));
        Assert.Equal(["key.deleted"], await store.TakeWebhookTypesAsync());

        async Task EnrolAndDestroyAsync(string subject)
        {
            var name = new AccountName(ClientRecord.Set, ClientRecord.Issuer, subject);
            await store.DecideAsync(name, account => Samples.Add(account, Samples.Record(name.Id)), CancellationToken.None);
            await store.DecideAsync(name, DeleteRule.DecideForOperator, CancellationToken.None);
        }
    }

    [Fact]
    public void Migrate_WhileAnOlderReplicaIsLive_NamesItAndWaitsForItsEnd()
    {
        using Heartbeat older = Beat(Older, "older");
        using Heartbeat newer = Beat(Newer, "newer");

        string refusal = Assert.Throws<OperatorException>(() => MigrateCommand.Run(Newer)).Message;

        Assert.Contains($"schema {Former + 1}: older on {Environment.MachineName} (schema {Former});", refusal, StringComparison.Ordinal);
        Assert.Equal(Former, NodeDatabase.SchemaOf(Older));
        older.Leave();
        MigrateCommand.Run(Newer);
        Assert.Equal(Former + 1, NodeDatabase.SchemaOf(Older));
        Assert.Equal(1, newer.Send(isReady: true, []).Live);
    }

    [Fact]
    public async Task OlderProgram_AfterMigrate_NeitherStartsNorWrites()
    {
        await using NodeStore starting = _folder.Open();
        await starting.AddNewAsync();

        MigrateCommand.Run(Newer);

        Assert.Equal(StorageFault.NewerSchema, Assert.Throws<StorageException>(() => _folder.Open()).Fault);
        Assert.Equal(StorageFault.NewerSchema, Assert.Throws<StorageException>(() => Beat(Older, "late")).Fault);
        Assert.Equal(StorageFault.NewerSchema, (await Assert.ThrowsAsync<StorageException>(starting.AddNewAsync)).Fault);
    }

    [Fact]
    public async Task Serve_ProgramTwoSchemasAhead_AsksForMigrate()
    {
        DatabaseOptions ahead = WithStep(Newer);

        Assert.Contains("run 'migrate'", Assert.Throws<StorageException>(() => Serve(ahead)).Message, StringComparison.Ordinal);

        MigrateCommand.Run(ahead);
        await using Database serving = Serve(ahead);
        Assert.Equal(Former + 2, NodeDatabase.SchemaOf(Older));
    }

    [Fact]
    public void Migrate_StepFails_LeavesTheFormerSchema()
    {
        Assert.Throws<StorageException>(() => MigrateCommand.Run(WithStep(Newer, "SELECT 1 / 0")));

        Assert.Equal(Former, NodeDatabase.SchemaOf(Older));
        Assert.True(Older.Read(NodeSchema.Current.Describes));
    }

    [Fact]
    public void Migrate_Sqlite_ChangesNothing()
    {
        using var file = new StoreFolder();

        Assert.Equal(Former, MigrateCommand.Run(WithStep(file.Options)));

        Assert.Equal(Former, NodeDatabase.SchemaOf(file.Options));
    }

    public void Dispose()
    {
        _meter.Dispose();
        _folder.Dispose();
    }

    private static DatabaseOptions WithStep(DatabaseOptions options, string? script = null)
    {
        int next = options.Schema.Newest + 1;
        script ??= $"CREATE TABLE step_{next} (id BIGINT PRIMARY KEY)";
        return options with { Schema = options.Schema with { Migrations = options.Schema.Migrations.Add(new(next, script, script)) } };
    }

    private static Heartbeat Beat(DatabaseOptions options, string id)
    {
        var heartbeat = new Heartbeat(options, id, new Membership(), new Leadership());
        try
        {
            heartbeat.Send(isReady: true, []);
            return heartbeat;
        }
        catch
        {
            heartbeat.Dispose();
            throw;
        }
    }

    /// <summary>Opens the database with the upgrade and the check of tables that a server has.</summary>
    private Database Serve(DatabaseOptions options) =>
        new(
            options,
            sql => options.Schema.Upgrade(sql),
            new WriteChecks(options.Schema.RefuseChanged, _ => { }),
            new StoreMetrics(_meter),
            NullLogger.Instance
        );
}
