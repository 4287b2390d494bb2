using Custodian.Node.Tests.Api.Node;

namespace Custodian.Node.Tests.Notices;

/// <summary>SendTestMail at a node.</summary>
[Trait("Database", "Both")]
public sealed class TestMailTests(TestNode node) : NoticedNodeTests(node)
{
    [Fact]
    public async Task SendTestMail_Repeated_StoresOneMailForEachPresentAddress_AndNoWebhook()
    {
        await SetAsync(_at[0]);
        NoticeState state = await SetAsync(_at[1], _at[2]);
        await _node.Store.ForgetNoticesAsync();

        Assert.Equal(state, await SendAsync());
        Assert.Equal(state, await SendAsync());

        Assert.Equal([$"{_at[1]} addresses.tested", $"{_at[2]} addresses.tested"], await TakeMailsAsync());
        Assert.Empty(await _node.Store.TakeWebhookTypesAsync());
    }

    [Fact]
    public async Task SendTestMail_WithinADayOfTheLast_IsDelayed_AlsoIfTheAddressWasRemovedAndAddedAgain()
    {
        await SetAsync(_at[0]);
        await SendAsync();
        await DeliverAsync();
        Pass(days: 0.25);
        await SetAsync();
        await SetAsync(_at[0]);

        Refused refused = await Refused.ByAsync(_user.Node.SendTestMailAsync(ClientRequests.SendTestMail(), _user.Token));

        Assert.Equal(("DELAYED", TimeSpan.FromDays(0.75)), (refused.Reason, refused.RetryAfter));
        Assert.Empty(await WaitingAsync());
        Pass(days: 0.75);
        await SendAsync();
        Assert.Equal([_at[0]], await WaitingAsync());
    }

    [Fact]
    public async Task SendTestMail_OneOfTwoAddressesHasHadOne_GoesOnlyToTheOther()
    {
        await SetAsync(_at[0]);
        await SendAsync();
        await DeliverAsync();
        await SetAsync(_at[0], _at[1]);

        await SendAsync();

        Assert.Equal([_at[1]], await WaitingAsync());
    }

    [Fact]
    public async Task SendTestMail_WithoutAnAddressOrWhileMailIsOff_StoresNothing()
    {
        Assert.Empty((await SendAsync()).Addresses);
        await SetAsync(_at[0]);
        _node.Store.NoticeWays = BothWays with { Mail = false };

        Assert.False((await SendAsync()).Mail);

        Assert.Empty(await WaitingAsync());
    }

    private async Task<NoticeState> SendAsync() => await _user.Node.SendTestMailAsync(ClientRequests.SendTestMail(), _user.Token);

    /// <summary>Leaves the rows as the delivery does.</summary>
    private Task DeliverAsync() => _node.Store.RunAsync($"UPDATE notice_mails SET events = 0, due_ms = {NowMs + Days(1)}");

    private async Task<IEnumerable<string?>> WaitingAsync() =>
        (await _node.Store.MailsAsync(Row)).Where(mail => mail is { Type: "addresses.tested", Events: > 0 }).Select(mail => mail.Address);
}
