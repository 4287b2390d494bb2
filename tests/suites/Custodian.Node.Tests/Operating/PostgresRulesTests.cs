using Custodian.Server.Operating;

namespace Custodian.Node.Tests.Operating;

/// <summary>What <c>doctor</c> says about the answers of a PostgreSQL.</summary>
public sealed class PostgresRulesTests
{
    private const string Loss = "attempts are lost";

    private static readonly PostgresFacts Sound = new()
    {
        Version = "15",
        HasFsync = true,
        HasFullPageWrites = true,
        UsualCommit = "on",
        OwnCommit = "on",
        StandbyNames = "ANY 1 (a, b)",
        Standbys = ["a", "b"],
        IdleWriteMs = 2000,
        IdleSessionMs = 0,
        TransactionMs = 0,
    };

    private static readonly PostgresSettings OneHost = new()
    {
        Hosts = [new("pg-1", 5432)],
        Database = "custodian",
        User = "custodian",
        Schema = "custodian",
    };

    [Fact]
    public void Judge_SoundServer_FindsAllGood() =>
        Assert.Equal(["ok", "ok", "ok", "ok", "ok"], PostgresRules.Judge(Sound, OneHost, Loss).Select(part => part.Word));

    [Fact]
    public void Judge_OneSettingWrong_NamesItAndWhatFollows()
    {
        AssertOnly(Sound with { HasFsync = false }, "UNFIT fsync", Loss);
        AssertOnly(Sound with { HasFullPageWrites = false }, "weaker full_page_writes", "can damage the database");
        AssertOnly(Sound with { OwnCommit = "remote_write" }, "UNFIT synchronous_commit", Loss);
        AssertOnly(Sound with { StandbyNames = "" }, "UNFIT synchronous standbys", $"a failover forgets the last commits, so that {Loss}");
        AssertOnly(Sound with { IdleWriteMs = 0 }, "UNFIT time-outs of the role", "blocks all others");
        AssertOnly(Sound with { IdleSessionMs = 1 }, "weaker time-outs of the role", "idle_session_timeout");
        AssertOnly(Sound with { TransactionMs = 1 }, "weaker time-outs of the role", "transaction_timeout");
    }

    [Theory]
    [InlineData("ANY 1 (a, b)", "a", "weaker")]
    [InlineData("any 2(a,b,c)", "a,other", "UNFIT")]
    [InlineData("FIRST 2 (a, b, c)", "A,b,c", "ok")]
    [InlineData("2 (a, b)", "a,b", "weaker")]
    [InlineData("a, b", "a,b", "ok")]
    [InlineData("*", "one,two", "ok")]
    [InlineData("ANY 1 (\"db-1\", \"db 2\")", "db-1,db 2", "ok")]
    [InlineData("a", "pg_basebackup", "UNFIT")]
    public void Judge_Standbys_CountsThoseThatACommitWaitsFor(string names, string connected, string word)
    {
        PostgresFacts facts = Sound with { StandbyNames = names, Standbys = [.. connected.Split(',')] };

        Assert.Equal(word, PostgresRules.Judge(facts, OneHost, Loss).Single(part => part.Needed == "synchronous standbys").Word);
    }

    [Theory]
    [InlineData(true, "", "UNFIT", "set synchronous_mode, synchronous_mode_strict and failsafe_mode in Patroni")]
    [InlineData(true, "ANY 1 (a, b, c)", "weaker", "leave synchronous_standby_names to it")]
    [InlineData(true, "FIRST 1 (a)", "weaker", "leave synchronous_standby_names to it")]
    [InlineData(true, "a", "ok", "Patroni names another")]
    [InlineData(false, "", "UNFIT", "turn on the synchronous mode of your cluster manager")]
    [InlineData(false, "ANY 1 (a, b, c)", "ok", "A cluster manager may promote any standby")]
    [InlineData(false, "a", "weaker", "name another connected standby")]
    public void Judge_TwoStandbysStream_GivesAdviceThatFitsAClusterManager(bool hasPatroni, string names, string word, string advice)
    {
        PostgresFacts facts = Sound with { StandbyNames = names, HasPatroni = hasPatroni };

        DatabaseFinding found = PostgresRules.Judge(facts, OneHost, Loss).Single(part => part.Needed == "synchronous standbys");

        Assert.Equal(word, found.Word);
        Assert.Contains(advice, found.Text, StringComparison.Ordinal);
        Assert.Equal(names == "" || (hasPatroni && word != "ok") ? [found] : [], PostgresRules.FindLosses(facts, OneHost, Loss));
    }

    [Theory]
    [InlineData("", "", 1, false)]
    [InlineData("", "pg_basebackup,pg_receivewal,barman_receive_wal", 1, false)]
    [InlineData("pg_receivewal", "pg_receivewal", 1, false)]
    [InlineData("*", "a,pg_basebackup", 2, false)]
    [InlineData("a", "", 2, false)]
    [InlineData("ANY 2 (a, barman_receive_wal)", "a,barman_receive_wal", 2, false)]
    [InlineData("", "walreceiver", 1, true)]
    [InlineData(" ", "backup", 1, true)]
    [InlineData("", "", 2, true)]
    [InlineData("ANY 1 (a, barman_receive_wal)", "a,barman_receive_wal", 2, true)]
    public void FindLosses_Standbys_IsUnfitOnlyIfThereIsOneAndACommitWaitsForNone(string names, string connected, int hosts, bool isUnfit)
    {
        PostgresFacts facts = Sound with
        {
            StandbyNames = names,
            Standbys = [.. connected.Split(',', StringSplitOptions.RemoveEmptyEntries)],
        };
        PostgresSettings settings = OneHost with { Hosts = [.. Enumerable.Range(1, hosts).Select(n => new PostgresHost($"pg-{n}", 5432))] };

        Assert.Equal(isUnfit ? ["UNFIT"] : [], PostgresRules.FindLosses(facts, settings, Loss).Select(finding => finding.Word));
    }

    [Theory]
    [InlineData("pg_2", 1)]
    [InlineData("barman", 0)]
    public void FindLosses_OnlyAnIdleSlot_CountsItAsAStandbyUnlessItIsABackups(string slot, int losses) =>
        Assert.Equal(
            losses,
            PostgresRules.FindLosses(Sound with { StandbyNames = "", Standbys = [], IdleSlots = [slot] }, OneHost, Loss).Count()
        );

    [Fact]
    public void FindLosses_OneOfTwoIsAccepted_NamesTheSettingOfTheOther()
    {
        PostgresFacts facts = Sound with { HasFsync = false, StandbyNames = "" };

        Assert.Contains("accept_loss_at_failover", TextOf(OneHost with { AcceptsLossAtCrash = true }), StringComparison.Ordinal);
        Assert.Contains("accept_loss_at_crash", TextOf(OneHost with { AcceptsLossAtFailover = true }), StringComparison.Ordinal);

        string TextOf(PostgresSettings settings) => Assert.Single(PostgresRules.FindLosses(facts, settings, Loss)).Text;
    }

    [Fact]
    [Trait("Stage", "node")]
    public void Examine_RoleWithWeakSettings_SeesWhichOfThemTheDriverReplaces()
    {
        using var folder = new TemporaryFolder();
        DatabaseOptions options = Patient.Store(folder["custodian.db"]).OnPostgres();
        string role = options.Postgres!.Schema;
        options.Edit(
            $"""
            CREATE ROLE {role} LOGIN;
            ALTER ROLE {role} SET synchronous_commit = off;
            ALTER ROLE {role} SET idle_in_transaction_session_timeout = 0;
            ALTER ROLE {role} SET idle_session_timeout = '1h'
            """
        );

        PostgresFacts facts = (options with { Postgres = options.Postgres with { User = role } }).Examine()!;

        options.Edit($"DROP ROLE {role}");
        Assert.Equal(("off", "on"), (facts.UsualCommit, facts.OwnCommit));
        Assert.Equal(((long)Patience.Limit.TotalMilliseconds, 3_600_000), (facts.IdleWriteMs, facts.IdleSessionMs));
    }

    private static void AssertOnly(PostgresFacts facts, string expected, string words)
    {
        DatabaseFinding found = Assert.Single(PostgresRules.Judge(facts, OneHost, Loss), part => part.Fitness != DatabaseFitness.Good);
        Assert.Equal(expected, $"{found.Word} {found.Needed}");
        Assert.Contains(words, found.Text, StringComparison.Ordinal);
    }
}
