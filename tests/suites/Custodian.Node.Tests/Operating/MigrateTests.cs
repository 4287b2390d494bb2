using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Operating;
using Custodian.Server.Replicas;

namespace Custodian.Node.Tests.Operating;

/// <summary>An upgrade of a shared database. This program is the older one; the newer one has a further step in its schema.</summary>
[Trait("Stage", "node")]
public sealed class MigrateTests : IDisposable
{
    private static readonly int Former = NodeSchema.Current.Newest;

    private readonly StoreFolder _folder = new(isShared: true);

    private DatabaseOptions Older => _folder.Options;

    private DatabaseOptions Newer => WithStep(Older);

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

    public void Dispose() => _folder.Dispose();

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
}
