using System.Text.Json.Nodes;
using Custodian.Node.Calls;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Sheets;
using Custodian.Server;
using Custodian.Server.Replicas;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Notices;

/// <summary>The reminders to renew. All records name the nodes a, b and c. Each step is a new loop, as after a restart.</summary>
[Trait("Database", "Both")]
public sealed class ReminderTests : NoticedNodeTests
{
    private const string B = "node-b.example";

    public ReminderTests(TestNode node)
        : base(node) => Pass(days: 200);

    [Fact]
    public async Task Round_RecordFreshStartAndSheetNameARetiredNode_RemindsTheMainAccountOfEachAndLogsNoEvent()
    {
        await EnrolAsync();
        await FreshStartAsync();
        await TestSheet.Of(_node, _user).DepositAsync();
        await _node.Store.ForgetNoticesAsync();
        long entries = (await _node.Store.ReadStatusAsync(CancellationToken.None)).AuditEntries;

        await RunAsync(Retired(B));

        Assert.Equal([$"{_at[0]} key.renewal_due x2", $"{_at[0]} sheet.renewal_due"], await TakeMailsAsync());
        Assert.Equal(["key.renewal_due", "key.renewal_due 2", "sheet.renewal_due 3"], await TakeOwnAsync());
        Assert.Equal(entries, (await _node.Store.ReadStatusAsync(CancellationToken.None)).AuditEntries);
    }

    [Fact]
    public async Task Round_AfterItsEnd_ComesAgainAfterSixMonthsOrForAFurtherNode()
    {
        await EnrolAsync();
        Assert.Equal(1, await RemindedAsync(days: 0, B));
        Assert.Equal(0, await RemindedAsync(days: 179, B));
        Assert.Equal(1, await RemindedAsync(days: 1, B));
        Assert.Equal(1, await RemindedAsync(days: 1, B, "node-c.example"));

        // A replica with the former file leads for a while.
        Assert.Equal(0, await RemindedAsync(days: 1, B));
        Assert.Equal(0, await RemindedAsync(days: 1, B, "node-c.example"));
    }

    [Fact]
    public async Task Round_OfAnotherNodeOrSetOrWithoutAnActiveRecord_RemindsNobody()
    {
        ClientRecord record = await EnrolAsync();
        await RunAsync(Retired("node-z.example"));
        await RunAsync(Retired(B) with { Set = SetId.Parse("acme-test") });
        Assert.Empty(await TakeMailsAsync());

        await DeleteAsync(record);
        await _user.DepositAsync(generation: 2);
        await _node.Store.ForgetNoticesAsync();
        Assert.Equal(0, await RemindedAsync(days: 0, B));
    }

    [Fact]
    public async Task Round_WithNoticesOffOrWithoutTheLead_Waits_AndTwoLeadersRemindOnce()
    {
        await EnrolAsync();
        _node.Store.NoticeWays = NoticeWays.None;
        await RunAsync(Retired(B));
        _node.Store.NoticeWays = BothWays;
        await StepAsync(Retired(B), new Leadership());
        Assert.Empty(await TakeOwnAsync());

        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => RunAsync(Retired(B))));

        Assert.Single(await TakeOwnAsync());
    }

    [Fact]
    public async Task Round_OfSeveralPages_GoesOnWhereItStopped_AndEndsWithinFiveDays()
    {
        await EnrolAsync();
        long emptyFrom = await _node.Store.Database.ReadAsync(
            sql => sql.Number("SELECT max(id) + 1 FROM accounts"),
            CancellationToken.None
        );
        await _node.Store.Database.WriteAsync(AddEmptyAccounts, WriteTurn.Patient, CancellationToken.None);
        await _node.NewUser().EnrolAsync();

        Assert.Equal(1, await RemindedAsync(days: 0, B));
        foreach (int expected in (int[])[0, 0, 0, 1, 0])
        {
            Pass(days: 1);
            await RunAsync(Retired(B));
            Assert.Equal(expected, (await _node.Store.TakeWebhooksAsync()).Count);
        }

        await _node.Store.RunAsync("DELETE FROM accounts WHERE length(row) = 8");

        // With 250 to 500 accounts, the pause after a page is between one day and two.
        void AddEmptyAccounts(Sql sql)
        {
            for (long id = emptyFrom; id < 260; id++)
            {
                sql.Run("INSERT INTO accounts VALUES (?1, ?2, 0, 0, ?2, ?2, ?2)", id, BitConverter.GetBytes(id));
            }
        }
    }

    [Fact]
    public async Task Round_StoredWhileTheClockWasYearsAhead_DoesNotWaitForThatDate()
    {
        await EnrolAsync();
        Assert.Equal(1, await RemindedAsync(days: 3650, B));
        Assert.Equal(1, await RemindedAsync(days: -3650, B));
        Assert.Equal(0, await RemindedAsync(days: -1, B));
    }

    [Fact]
    public async Task Round_WhileADaysRemindersWaitOrWereJustSent_StoresNoMore()
    {
        await EnrolAsync();
        _node.Store.NoticeWays = BothWays with { RemindersPerDay = 1 };
        Assert.Equal(1, await RemindedAsync(days: 0, B));

        Assert.Equal(0, await RemindedAsync(days: 2, B, "node-c.example"));
        await _node.Store.RunAsync($"UPDATE notice_mails SET events = 0, due_ms = {_node.Store.NowMs() + TimeSpan.MillisecondsPerDay}");
        Assert.Equal(0, await RemindedAsync(days: 0.9, B, "node-c.example"));
        Assert.Equal(1, await RemindedAsync(days: 0.2, B, "node-c.example"));
    }

    private static DepartedNodes Retired(params string[] nodes) => new(ClientRecord.Set, [.. nodes.Select(NodeId.Parse)], []);

    private async Task<ClientRecord> EnrolAsync()
    {
        ClientRecord record = await _user.EnrolAsync();
        await SetAsync(_at[0]);
        await _node.Store.ForgetNoticesAsync();
        return record;
    }

    /// <summary>Lets days pass, runs the loop, and counts the user's reminders.</summary>
    private async Task<int> RemindedAsync(double days, params string[] retired)
    {
        Pass(days);
        await RunAsync(Retired(retired));
        return (await TakeOwnAsync()).Count;
    }

    /// <summary>The user's webhooks, each with the number of its fresh start or sheet.</summary>
    private async Task<List<string>> TakeOwnAsync() =>
        [
            .. from JsonNode body in await _node.Store.TakeWebhooksAsync()
            let data = body["data"]!
            where (string?)data["account"] == $"{_user.Account}"
            select $"{body["type"]} {data["started_over"]}{data["sheet"]}".TrimEnd(),
        ];

    private async Task RunAsync(DepartedNodes departures)
    {
        while (await StepAsync(departures, Leadership.Sole) == TimeSpan.Zero) { }
    }

    private async Task<TimeSpan> StepAsync(DepartedNodes departures, Leadership leadership)
    {
        await using ReminderLoop loop = ActivatorUtilities.CreateInstance<ReminderLoop>(_node.Services, departures, leadership);
        return await loop.StepAsync(CancellationToken.None);
    }
}
