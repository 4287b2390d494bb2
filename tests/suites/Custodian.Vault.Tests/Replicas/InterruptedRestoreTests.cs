using Custodian.EndToEnd.Tests.Harness;
using Custodian.Server.Data;
using Custodian.Server.Data.Postgres;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

/// <summary><c>pg_restore</c> makes constraints and indexes last, so an interrupted one leaves a schema that looks whole.</summary>
[Trait("Stage", "vault")]
public sealed class InterruptedRestoreTests : IDisposable
{
    private readonly VaultFolder _folder = new(isShared: true);

    private string SchemaName => _folder.Database.Postgres!.Schema;

    [Theory]
    [InlineData(" CONSTRAINT ", "accounts_pkey")]
    [InlineData(" INDEX ", "uploads_of_account")]
    public async Task Commands_AfterARestoreThatLacksAUniqueIndex_NameItUntilTheRestIsRestored(string firstLeftOut, string missing)
    {
        await RestoreUpToAsync(firstLeftOut);

        Expect.Says(missing, Expect.ExitCode(5, await RunAsync("doctor")));
        Expect.Says(missing, Expect.ExitCode(5, await RunAsync("verify")));
        Expect.Says(missing, await RunAsync("status"));
        Expect.Says(missing, Expect.ExitCode(1, await RunAsync("serve")));

        // It reports an error for each part that is there already, and goes on.
        await ToolAsync("pg_restore", "--section=post-data", _folder.At("dump"));
        Expect.Success(await RunAsync("verify"));
    }

    [Fact]
    public async Task Serve_AfterARestoreThatLacksOnlyForeignKeys_WarnsAndServes()
    {
        await RestoreUpToAsync(" FK CONSTRAINT ");

        await using VaultProcess vault = await VaultProcess.StartAsync(_folder);

        ProcessOutcome status = await RunAsync("status", "--override", $"listen={vault.Address.Authority}");
        ProcessOutcome served = Expect.Success(await vault.StopAsync());
        Expect.Says("versions_account_fkey", Expect.ExitCode(5, status));
        Expect.Says("versions_account_fkey", served);
    }

    [Fact]
    public async Task FindMissingIndexes_RebuiltUnderOtherNamesOrAdded_FindsOnlyWhatIsWeakened()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));

        _folder.Edit(
            """
            DROP INDEX reads_of_reader, asks_of_id, slots_of_account;
            CREATE UNIQUE INDEX rebuilt ON reads (reader, read) INCLUDE (id);
            CREATE INDEX rebuilt_too ON asks (ask_id);
            CREATE INDEX added ON log (md5(entry));
            CREATE UNIQUE INDEX slots_of_account ON slots (account, hash) WHERE id > 5
            """
        );

        Assert.Equal(["slots_of_account"], DatabaseExaminer.FindMissingIndexes(_folder.Database).Select(index => index.Name));
    }

    [Theory]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(7)]
    public void MadeBy_TheScriptsOfASchema_GivesExactlyWhatPostgresHasMade(int version)
    {
        Schema schema = VaultSchema.Current.UpTo(version);
        _folder.Database.Create(sql => schema.Upgrade(sql));
        string[] scripts = [Catalogue.HeadTable, .. schema.Migrations.Select(step => step.Postgres ?? "")];

        List<string> present = _folder.Database.Read(sql => sql.ReadAll(IndexCatalogue.Present, found => found.Text(0)));

        Assert.Equal(present.Order(), scripts.SelectMany(IndexCatalogue.MadeBy).Select(index => index.Definition).Order());
        Assert.Empty(DatabaseExaminer.FindMissingIndexes(_folder.Database));
    }

    public void Dispose() => _folder.Dispose();

    private async Task RestoreUpToAsync(string firstLeftOut)
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        Expect.Success(await ToolAsync("pg_dump", "-Fc", "--schema", SchemaName, "-f", _folder.At("dump")));
        _folder.Edit($"DROP SCHEMA {SchemaName} CASCADE");
        string list = Expect.Success(await ToolAsync("pg_restore", "--list", _folder.At("dump"))).Output;
        await File.WriteAllLinesAsync(
            _folder.At("list"),
            list.Split('\n').TakeWhile(line => !line.Contains(firstLeftOut, StringComparison.Ordinal))
        );
        Expect.Success(await ToolAsync("pg_restore", "--use-list", _folder.At("list"), _folder.At("dump")));
    }

    private Task<ProcessOutcome> RunAsync(params string[] command) =>
        ChildProcess.RunAsync(VaultProcess.Program, [.. command, "--config", _folder.At("vault.json")]);

    private static Task<ProcessOutcome> ToolAsync(string tool, params string[] arguments) =>
        ChildProcess.RunAsync(
            tool,
            ["-h", TestDatabase.Folder, "-p", $"{TestDatabase.Port}", "-U", "custodian", "-d", "custodian", .. arguments]
        );
}
