using System.Globalization;
using System.Text.Json.Nodes;
using Custodian.Node.Tests.Api.Node;
using Custodian.Server;

namespace Custodian.Node.Tests.Notices;

/// <summary>The calls that a node tells of, and those that it does not.</summary>
[Trait("Database", "Both")]
public sealed class KeyEventTests(TestNode node) : NoticedNodeTests(node)
{
    [Theory]
    [InlineData(6, "", "", "", "key.attempts", "", "key.locked")]
    [InlineData(4, "", "", "", "key.locked")]
    [InlineData(1, "key.locked")]
    public async Task Evaluate_UntilNoAttemptIsLeft_TellsOfTheFourthAndTheLast_AndNotOfOneSentAgain(int most, params string[] told)
    {
        ClientRecord record = await EnrolAsync(most);
        foreach (string type in told)
        {
            AttemptId attempt = AttemptId.Draw();
            await GuessAsync(record, attempt);
            await GuessAsync(record, attempt);
            await AssertToldAsync(type.Length == 0 ? [] : [type]);
        }

        Refused refused = await Refused.ByAsync(_user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), _user.Token));
        Assert.Equal("ATTEMPTS_EXHAUSTED", refused.Reason);
        await AssertToldAsync();
    }

    [Fact]
    public async Task Confirm_Repeated_TellsOnlyTheAppAndOnce()
    {
        await RecoverAsync(await EnrolAsync());

        JsonNode body = Assert.Single(await _node.Store.TakeWebhooksAsync());
        string time = _node.Clock.GetUtcNow().UtcDateTime.ToString("O", CultureInfo.InvariantCulture)[..23];
        string data = $$"""{"node":"node-a.example","set":"{{ClientRecord.Set}}","account":"{{_user.Account}}"}""";
        Assert.Equal($$"""{"type":"key.recovered","timestamp":"{{time}}Z","data":{{data}}}""", body.ToJsonString());
        Assert.Empty(await TakeMailsAsync());
    }

    [Fact]
    public async Task Record_BecomesActiveByActivateOrByConfirm_IsToldOnlyInPlaceOfAnother()
    {
        await SetAsync(_at[0]);
        await _node.Store.ForgetNoticesAsync();
        ClientRecord first = await _user.EnrolAsync();
        ClientRecord second = await _user.DepositAsync(generation: 2, first);
        await AssertToldAsync();

        await _user.Node.ActivateAsync(second.ActivateMessage(), _user.Token);
        await _user.Node.ActivateAsync(second.ActivateMessage(), _user.Token);
        await AssertToldAsync("key.replaced");

        await RecoverAsync(await _user.DepositAsync(generation: 3, second));
        Assert.Equal([$"{_at[0]} key.replaced"], await TakeMailsAsync());
        Assert.Equal(["key.recovered", "key.replaced"], await _node.Store.TakeWebhookTypesAsync());
    }

    [Fact]
    public async Task Delete_OfEachState_IsToldOnlyForTheActiveRecord()
    {
        ClientRecord first = await EnrolAsync();
        ClientRecord second = await _user.EnrolAsync(generation: 2, first);
        await _node.Store.ForgetNoticesAsync();

        await DeleteAsync(first, RecordState.Superseded);
        await DeleteAsync(await _user.DepositAsync(generation: 3, second), RecordState.Pending);
        await AssertToldAsync();

        await DeleteAsync(second);
        await DeleteAsync(second);
        await AssertToldAsync("key.deleted");
    }

    [Fact]
    public async Task Activate_InAnAccountOfAFreshStart_TellsTheMainAccount()
    {
        await EnrolAsync();

        await FreshStartAsync();

        Assert.Equal([$"{_at[0]} key.started_over"], await TakeMailsAsync());
        JsonNode data = Assert.Single(await _node.Store.TakeWebhooksAsync())["data"]!;
        Assert.Equal(
            (ClientRecord.Set.Value, $"{_user.Account}", 2),
            ((string)data["set"]!, (string)data["account"]!, (int)data["started_over"]!)
        );
    }

    [Fact]
    public async Task FurtherEvents_OfOneKind_JoinTheWaitingMail_AndDoNotBringItsTimeForward()
    {
        ClientRecord record = await EnrolAsync();
        long first = NowMs;
        record = await _user.EnrolAsync(generation: 2, record);
        Pass(days: 0.25);
        record = await _user.EnrolAsync(generation: 3, record);
        Assert.Equal([new StoredMail(_at[0], "key.replaced", 2, first, NowMs, 0, first)], await _node.Store.MailsAsync(Row));

        // The delivery leaves this row after a mail.
        long due = NowMs + Days(1);
        await _node.Store.RunAsync($"UPDATE notice_mails SET events = 0, due_ms = {due}");
        Pass(days: 0.25);
        await _user.EnrolAsync(generation: 4, record);

        Assert.Equal([new StoredMail(_at[0], "key.replaced", 1, NowMs, NowMs, 0, due)], await _node.Store.MailsAsync(Row));
        Assert.Equal(3, (await _node.Store.TakeWebhooksAsync()).Count);
    }

    [Theory]
    [InlineData(false, "")]
    [InlineData(false, "acme-test")]
    [InlineData(true, "acme-test")]
    public async Task Event_WithAWayOff_StoresNothingForThatWay(bool mail, string setWithWebhook)
    {
        ClientRecord record = await EnrolAsync();
        _node.Store.NoticeWays = new NoticeWays(mail, setWithWebhook.Length == 0 ? [] : [setWithWebhook]);

        await DeleteAsync(record);

        Assert.Equal(mail ? 1 : 0, (await TakeMailsAsync()).Count);
        Assert.Empty(await _node.Store.TakeWebhooksAsync());
        _node.Store.NoticeWays = BothWays;
        Assert.Equal([mail ? NowMs + Days(30) : 0], await EndsAsync());
    }

    /// <summary>Enrols the user, who has one address.</summary>
    private async Task<ClientRecord> EnrolAsync(int maxAttempts = 5)
    {
        ClientRecord record = await _user.EnrolAsync(maxAttempts: maxAttempts);
        await SetAsync(_at[0]);
        await _node.Store.ForgetNoticesAsync();
        return record;
    }

    private Task<EvaluateResponse> GuessAsync(ClientRecord record, AttemptId attempt)
    {
        Pass(days: 1);
        return _user.EvaluateAsync(record, attempt);
    }

    private async Task RecoverAsync(ClientRecord record)
    {
        AttemptId attempt = AttemptId.Draw();
        ConfirmRequest confirm = record.ConfirmMessage(attempt, (await GuessAsync(record, attempt)).Sequence);
        await _user.Node.ConfirmAsync(confirm, _user.Token);
        await _user.Node.ConfirmAsync(confirm, _user.Token);
    }

    private async Task AssertToldAsync(params string[] types)
    {
        Assert.Equal(types.Select(type => $"{_at[0]} {type}"), await TakeMailsAsync());
        Assert.Equal(types, await _node.Store.TakeWebhookTypesAsync());
    }
}
