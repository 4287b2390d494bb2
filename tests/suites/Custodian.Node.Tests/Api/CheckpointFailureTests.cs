using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Health;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Node.Tests.Api;

/// <summary>A node evaluates only while others can check its log.</summary>
public sealed class CheckpointFailureTests
{
    /// <summary>Only the audit key fails. The canary does not test that key.</summary>
    [Fact]
    [Trait("Stage", "node")]
    public async Task Sign_AuditKeyFailsForAMinute_IsLoggedOnceAndStopsEvaluateUntilItSigns()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestNode node = limited.Node;
        TestUser user = node.NewUser();
        ClientRecord record = await user.EnrolAsync();
        node.Hsm.SignFailure = new HsmException(HsmErrorClass.Fatal, 5, "C_Sign", "The key is disabled.");
        await user.EvaluateAsync(record, AttemptId.Draw());

        await UntilAsync(node, () => IsUnready(node));

        Assert.Contains(
            "does not sign with its audit key: The key is disabled",
            Assert.Single(node.Log.TakeWarnings()),
            StringComparison.Ordinal
        );
        Assert.Equal("STORAGE_UNAVAILABLE", await RefusalAsync(user, record));
        Assert.Equal(4u, (await user.DescribeAsync()).Records[0].AttemptsRemaining);

        node.Hsm.SignFailure = null;
        await UntilAsync(node, () => !IsUnready(node));
        await user.EvaluateAsync(record, AttemptId.Draw());
    }

    /// <summary>Somebody edits an entry before it is signed.</summary>
    [Fact]
    public async Task Evaluate_UnsignedEntryDamaged_IsRefused()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestNode node = limited.Node;
        TestUser user = node.NewUser();
        ClientRecord record = await user.EnrolAsync();
        await node.NewUser().EnrolAsync();
        Edit(node, "UPDATE audit SET entry = zeroblob(9) WHERE id = (SELECT max(id) - 1 FROM audit)");

        await UntilAsync(node, () => IsUnready(node));

        Assert.Equal("STORAGE_UNAVAILABLE", await RefusalAsync(user, record));
        Assert.Contains("is not the node's own", Assert.Single(node.Log.TakeWarnings()), StringComparison.Ordinal);
    }

    /// <summary>The writer has the table's first page in memory and goes on. Nobody else can read the log.</summary>
    [Fact]
    [Trait("Stage", "node")]
    public async Task Evaluate_LogUnreadableForAMinute_IsRefused()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestNode node = limited.Node;
        for (int i = 0; i < 10; i++)
        {
            await node.NewUser().EnrolAsync();
        }

        (TestUser user, TestUser gone) = (node.NewUser(), node.NewUser());
        ClientRecord record = await user.EnrolAsync();

        // A deletion makes the writer move its write-ahead log into the database.
        await gone.Node.DeleteAsync((await gone.EnrolAsync()).DeleteMessage(RecordState.Active), gone.Token);
        ClearFirstPage(node.DatabaseFile, "audit");
        await user.EvaluateAsync(record, AttemptId.Draw());

        await UntilAsync(node, () => IsUnready(node));

        Assert.Equal("STORAGE_UNAVAILABLE", await RefusalAsync(user, record));
        Assert.Contains("is damaged (SQLite result 11)", Assert.Single(node.Log.TakeWarnings()), StringComparison.Ordinal);
    }

    /// <summary>The signed checkpoints show what the entry was. Nobody gains from it if users lose their keys as well.</summary>
    [Fact]
    public async Task Evaluate_OlderEntryDamaged_GoesOnAndIsSigned()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestNode node = limited.Node;
        await node.NewUser().EnrolAsync();
        TestUser user = node.NewUser();
        ClientRecord record = await user.EnrolAsync();
        await UntilAsync(node, () => SizeOf(node) == 5);
        Edit(node, "UPDATE audit SET entry = zeroblob(9) WHERE id = 2");

        await user.EvaluateAsync(record, AttemptId.Draw());

        await UntilAsync(node, () => SizeOf(node) == 6);
        Assert.False(IsUnready(node));
    }

    private static bool IsUnready(TestNode node) => node.Readiness.Current.Faults.ContainsKey(ReadinessPart.Log);

    private static long? SizeOf(TestNode node) => node.Services.GetRequiredService<CheckpointLoop>().Newest?.Checkpoint.Size;

    private static async Task<string> RefusalAsync(TestUser user, ClientRecord record) =>
        (await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token))).Reason;

    private static Task UntilAsync(TestNode node, Func<bool> holds) =>
        Eventually.HoldsAsync(() =>
        {
            node.Clock.Advance(TimeSpan.FromSeconds(1));
            return holds();
        });

    private static void ClearFirstPage(string database, string table)
    {
        long page;
        using (SqliteConnection connection = Patient.Connect(database))
        {
            page = connection.Number($"SELECT rootpage FROM sqlite_schema WHERE name = '{table}'");
        }

        using SafeFileHandle file = File.OpenHandle(database, access: FileAccess.Write, share: FileShare.ReadWrite);
        RandomAccess.Write(file, new byte[4096], (page - 1) * 4096);
    }

    private static void Edit(TestNode node, string sql)
    {
        using SqliteConnection connection = Patient.Connect(node.DatabaseFile);
        connection.Run(sql);
    }
}
