using System.Text.Json.Nodes;
using Custodian.Node.Calls;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Notices;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Replicas;
using Microsoft.Extensions.DependencyInjection;
using static Custodian.Node.Tests.Sheets.TestSheet;

namespace Custodian.Node.Tests.Sheets;

/// <summary>What a node tells of a sheet, and the loop that stores the warnings. Each test leaves no claim that is still warned of.</summary>
[Trait("Database", "Both")]
public sealed class WarningTests(TestNode node) : NoticedNodeTests(node)
{
    [Fact]
    public async Task Sheet_InItsWholeLife_TellsTheMainAccountOfEachEventOnce_AndOfNoKey()
    {
        TestSheet sheet = await Of(_node, _user).DepositAsync();
        Assert.Equal(["sheet.made"], await _node.Store.TakeWebhookTypesAsync());
        await SetAsync(_at[0]);
        await _node.Store.ForgetNoticesAsync();
        long opens = NowMs + Days(7);

        await sheet.Claim();
        await sheet.Claim();
        await WarnAfterAsync(3, 0.5, 1, 1.5, 1);
        await sheet.EvaluateByToken();
        await sheet.Stop();
        await sheet.Stop();
        await sheet.Resume();
        await sheet.Resume();
        await sheet.Delete();

        string[] told = ["claimed", "halfway", "last_warning", "evaluated", "stopped", "resumed", "deleted"];
        Assert.Equal(
            told.Select((type, i) => ($"sheet.{type}", 1L, i < 3 ? opens : 0)),
            (await _node.Store.MailsAsync(Row)).Select(mail => (mail.Type, mail.Events, mail.UntilMs))
        );
        List<JsonNode> bodies = await _node.Store.TakeWebhooksAsync();
        Assert.Equal(told.Select(type => $"sheet.{type}"), bodies.Select(body => (string)body["type"]!));
        Assert.All(bodies.Select(body => body["data"]!), data =>
            Assert.Equal(
                (ClientRecord.Set.Value, $"{_user.Account}", 3),
                ((string)data["set"]!, (string)data["account"]!, (int)data["sheet"]!)
            )
        );
        Assert.Equal([1, 14, 15, 15, 16, 18, 19, 8], await EventsAsync(sheet));
    }

    [Fact]
    public async Task Sheet_WhoseNodeWasDownWithNoticesOff_OpensADayAfterTheLateWarning()
    {
        _node.Store.NoticeWays = NoticeWays.None;
        TestSheet sheet = await Of(_node, _user).DepositAsync();
        await sheet.Claim();
        Pass(days: 100);
        Assert.Equal("DELAYED", await ResultAsync(sheet.EvaluateByToken()));

        await WarnAfterAsync(0, 0.5);
        Assert.Equal(TimeSpan.FromHours(12), (await Refused.ByAsync(sheet.EvaluateByToken())).RetryAfter);
        Pass(days: 0.5);

        await sheet.EvaluateByToken();
        Assert.Equal([1, 14, 15, 16], await EventsAsync(sheet));
    }

    [Fact]
    public async Task Claim_WhoseTimeIsInTheFuture_IsStoredAsNowWithoutAFurtherNotice()
    {
        TestSheet sheet = await Of(_node, _user).DepositAsync();
        Pass(days: 365);
        await sheet.Claim();
        Pass(days: -365);

        Assert.Equal(NowMs + Days(7), (await sheet.DescribeAsync()).Sheet.UntilUnixMs);
        await WarnAfterAsync(6);

        Assert.Equal(["sheet.made", "sheet.claimed", "sheet.last_warning"], await _node.Store.TakeWebhookTypesAsync());
    }

    [Fact]
    public async Task Loop_SleepsUntilTheNextWarningAndAtMostAMinute_AndOnlyTheLeaderWarns()
    {
        TestSheet sheet = await Of(_node, _user, days: 2).DepositAsync();
        Assert.Equal(TimeSpan.FromMinutes(1), await StepAsync());
        await sheet.Claim();
        Assert.Equal(TimeSpan.FromMinutes(1), await StepAsync());

        _node.Clock.DateAhead += TimeSpan.FromDays(1) - TimeSpan.FromSeconds(7);
        Assert.Equal(TimeSpan.FromSeconds(7), await StepAsync());
        Pass(days: 1);
        await StepAsync(new Leadership());
        Assert.Equal([1, 14], await EventsAsync(sheet));

        await Task.WhenAll(StepAsync(), StepAsync());
        Assert.Equal([1, 14, 15], await EventsAsync(sheet));
        Assert.Equal(TimeSpan.FromMinutes(1), await StepAsync());
    }

    [Fact]
    public async Task Loop_AfterSomebodyMadeAllRowsOfTheIndexDue_WarnsOfNothingAndGivesThemTheirTimes()
    {
        TestSheet sheet = await Of(_node, _user).DepositAsync();
        await Of(_node, _user, number: 4).DepositAsync();
        await sheet.Claim();
        await _node.Store.RunAsync("UPDATE sheet_keys SET due_ms = 1");

        await StepAsync();

        Assert.Equal([1, 14], await EventsAsync(sheet));
        List<SheetRow> due = await _node.Store.Database.ReadAsync(sql => SheetTable.ReadNextDue(sql, 10), CancellationToken.None);
        Assert.Equal(NowMs + Days(3.5), Assert.Single(due).DueMs);
        await sheet.Stop();
    }

    [Fact]
    public async Task Addresses_DoNotEndWhileASheetLives()
    {
        ClientRecord record = await _user.EnrolAsync();
        await SetAsync(_at[0]);
        TestSheet sheet = await Of(_node, _user, number: 9).DepositAsync();

        await DeleteAsync(record);
        Assert.Equal([0L], await EndsAsync());
        await sheet.Delete();
        Assert.Equal([NowMs + Days(30)], await EndsAsync());
        await Of(_node, _user, number: 1).DepositAsync();
        Assert.Equal([0L], await EndsAsync());
    }

    private async Task<IEnumerable<int>> EventsAsync(TestSheet sheet) =>
        (await _node.Store.ReadAuditAsync(sheet.Sheet.Name.Id)).Select(row => (int)row.Entry!.Event.Kind);

    /// <summary>Lets the loop look after each of these numbers of days.</summary>
    private async Task WarnAfterAsync(params double[] days)
    {
        foreach (double passed in days)
        {
            Pass(passed);
            await StepAsync();
        }
    }

    private async Task<TimeSpan> StepAsync(Leadership? leadership = null)
    {
        await using WarningLoop loop = ActivatorUtilities.CreateInstance<WarningLoop>(_node.Services, leadership ?? Leadership.Sole);
        return await loop.StepAsync(CancellationToken.None);
    }
}
