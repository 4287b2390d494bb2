using Custodian.Server.Operating;
using static Custodian.Node.Tests.Postgres.SmallDatabase;

namespace Custodian.Node.Tests.Postgres;

/// <summary>A PostgreSQL that takes connections, but on which a server cannot do its work.</summary>
[Trait("Stage", "node")]
public sealed class TrialTests : IDisposable
{
    private readonly SmallDatabase _small = new();

    private string Schema => _small.Options.Postgres!.Schema;

    [Theory]
    [InlineData("LATIN1", false)]
    [InlineData("EUC_JP", false)]
    [InlineData("SQL_ASCII", true)]
    [InlineData("WIN1252", true)]
    public void Create_OtherEncoding_IsRefusedUnlessItStoresACheckpoint(string encoding, bool fits)
    {
        string name = _small.Options.MakeDatabase(encoding);
        DatabaseOptions options = _small.With(settings => settings with { Database = name });

        Exception?[] failures = [Record.Exception(options.Try), Record.Exception(() => options.Create(_ => { }))];

        Assert.Equal(fits, options.Exists());
        Assert.All(failures, failure => Assert.Equal(fits ? null : true, failure?.Message.Contains("'UTF8'", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("SELECT")]
    [InlineData("INSERT")]
    [InlineData("UPDATE")]
    [InlineData("DELETE")]
    public void Examine_RoleLacksOneRight_NamesTheTable(string right)
    {
        _small.Options.Edit($"REVOKE {right} ON numbers FROM custodian");

        AssertUnfit(_small.Options, "owner of these tables: numbers");
    }

    [Fact]
    public void Examine_BeforeInit_FindsWhatWouldStopIt()
    {
        _small.Options.Edit(
            $"""
            CREATE ROLE {Schema} LOGIN;
            CREATE SCHEMA {Schema}_closed; GRANT USAGE ON SCHEMA {Schema}_closed TO custodian;
            CREATE SCHEMA {Schema}_used AUTHORIZATION custodian; CREATE TABLE {Schema}_used.other (n INT)
            """
        );

        AssertUnfit(_small.With(s => s with { User = Schema, Schema = $"{Schema}_new" }), "lacks a right");
        AssertUnfit(_small.With(s => s with { Schema = $"{Schema}_closed" }), "lacks a right");
        AssertUnfit(_small.With(s => s with { Schema = $"{Schema}_used" }), "has tables already");
    }

    [Fact]
    public void Try_FitDatabase_ChangesNothing()
    {
        object? writes = _small.Ask("SELECT writes FROM log_head");

        _small.Options.Try();
        _small.With(settings => settings with { Schema = $"{Schema}_new" }).Try();

        Assert.Equal(writes, _small.Ask("SELECT writes FROM log_head"));
        Assert.Null(_small.Ask($"SELECT 1 FROM pg_namespace WHERE nspname = '{Schema}_new'"));
    }

    [Fact]
    public void Write_OperatorHasSetReadOnly_IsRefusedUntilThatIsUndone()
    {
        const string Setting = "default_transaction_read_only";
        _small.Options.Edit($"CREATE ROLE {Schema} LOGIN IN ROLE custodian; ALTER ROLE {Schema} SET {Setting} = on");
        DatabaseOptions options = _small.With(settings => settings with { User = Schema });
        using Sql sql = options.OpenWriter();

        StorageException refused = Assert.Throws<StorageException>(() => sql.InTransaction(() => Add(sql, 1)));
        Assert.Throws<StorageException>(() => sql.InUnlockedTransaction(() => sql.TryWrite("INSERT INTO numbers (n) VALUES (2)")));

        Assert.Contains(Setting, refused.Message, StringComparison.Ordinal);
        AssertUnfit(options, Setting);
        Assert.Equal(0, sql.Number("SELECT count(*) FROM numbers"));
        _small.Options.Edit($"ALTER ROLE {Schema} RESET {Setting}");
        sql.InTransaction(() => Add(sql, 3));
        Assert.Throws<StorageException>(() => Add(sql, 4));
        Assert.Equal([3], _small.Numbers);
    }

    /// <summary>With the reset, prepared statements do not collide, as in PgBouncer from version 1.21 on.</summary>
    [PgBouncerTheory]
    [InlineData("pool_mode = session", true)]
    [InlineData("pool_mode = transaction", false)]
    [InlineData("pool_mode = transaction\nserver_reset_query = DEALLOCATE ALL\nserver_reset_query_always = 1", false)]
    public async Task Try_BehindPgBouncer_TakesOnlyItsSessionMode(string settings, bool fits)
    {
        await using PgBouncer pooler = await PgBouncer.StartAsync(settings);

        Exception? failure = Record.Exception(_small.With(s => s with { Hosts = [pooler.Host] }).Try);

        Assert.True(
            fits ? failure is null : failure?.Message.Contains("in transaction mode", StringComparison.Ordinal),
            failure?.Message ?? "it fits"
        );
    }

    public void Dispose() => _small.Dispose();

    private static void AssertUnfit(DatabaseOptions options, string words) =>
        Assert.Contains(DatabaseExaminer.Examine(options, "loss"), part =>
            part.Fitness == DatabaseFitness.Unfit && part.Text.Contains(words, StringComparison.Ordinal)
        );
}
