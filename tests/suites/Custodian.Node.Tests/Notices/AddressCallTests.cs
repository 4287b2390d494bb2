using Custodian.Node.Tests.Api.Node;
using Custodian.Server;

namespace Custodian.Node.Tests.Notices;

/// <summary>GetNotices and SetAddresses at a node.</summary>
[Trait("Database", "Both")]
public sealed class AddressCallTests(TestNode node) : NoticedNodeTests(node)
{
    [Fact]
    public async Task SetAddresses_OverEveryCarrier_IsListedInAllAccountsOfTheLogin_AndAddsNoEntryToTheLog()
    {
        foreach (Carrier carrier in Enum.GetValues<Carrier>())
        {
            (TestUser user, _) = await _node.EnrolAsync(carrier);
            SetAddressesRequest request = ClientRequests.SetAddresses(_at[1], _at[0]);
            (request.SetId, request.Language) = (Again.Value, "de");

            NoticeState answer = await user.Node.SetAddressesAsync(request, user.Token);

            Assert.True(answer is { Mail: true, Webhook: true });
            Assert.Equal([Listed(_at[1], "de"), Listed(_at[0], "de")], answer.Addresses);
            Assert.Equal(answer, await user.Node.GetNoticesAsync(ClientRequests.GetNotices(), user.Token));
            Assert.Equal(new NoticeState { Mail = true }, await user.Node.GetNoticesAsync(new() { SetId = "acme-test" }, user.Token));
            Assert.Equal([AuditKind.Deposited, AuditKind.Activated], await user.AuditedAsync());
        }

        Assert.Empty((await GetAsync()).Addresses);
    }

    [Fact]
    public async Task SetAddresses_RepeatedOrWithOneAddressTwice_TellsOnce()
    {
        NoticeState first = await SetAsync(_at[0], _at[0]);
        Pass(days: 1);

        Assert.Equal(first, await SetAsync(_at[0]));
        Assert.Equal([$"{_at[0]} addresses.changed"], await TakeMailsAsync());
        Assert.Equal(["addresses.changed"], await _node.Store.TakeWebhookTypesAsync());
    }

    [Fact]
    public async Task SetAddresses_WithoutAnAddress_TellsItSo_AndItGetsNoticesForThirtyMoreDays()
    {
        ClientRecord first = await _user.EnrolAsync();
        await SetAsync(_at[0], _at[1]);
        await _node.Store.ForgetNoticesAsync();

        NoticeState answer = await SetAsync(_at[1]);

        Assert.Equal([Listed(_at[0], removedUntil: NowMs + Days(30)), Listed(_at[1])], answer.Addresses);
        Assert.Equal([$"{_at[0]} addresses.removed", $"{_at[1]} addresses.changed"], await TakeMailsAsync());
        Assert.Equal(["addresses.changed"], await _node.Store.TakeWebhookTypesAsync());
        Pass(days: 29);
        await SetAsync(_at[1], _at[2]);
        ClientRecord second = await _user.EnrolAsync(generation: 2, first);
        Assert.Equal([$"{_at[0]} addresses.changed", $"{_at[0]} key.replaced"], (await TakeMailsAsync()).Where(mail => mail[0] == 'a'));
        Pass(days: 1);
        await _user.EnrolAsync(generation: 3, second);
        Assert.Equal([$"{_at[1]} key.replaced", $"{_at[2]} key.replaced"], await TakeMailsAsync());
        Assert.Equal([Listed(_at[1]), Listed(_at[2])], (await GetAsync()).Addresses);
    }

    [Fact]
    public async Task SetAddresses_WhileFourGetNotices_TakesNoNewOne_ButARemovedOneComesBackWithItsLanguage()
    {
        await _user.EnrolAsync();
        SetAddressesRequest german = ClientRequests.SetAddresses(_at[0], _at[1]);
        german.Language = "de";
        await _user.Node.SetAddressesAsync(german, _user.Token);
        NoticeState full = await SetAsync(_at[2], _at[3]);

        Assert.Equal("QUOTA_EXCEEDED", (await RefusalAsync(_user, _at[4])).Reason);
        Assert.Equal(full, await GetAsync());
        Assert.Equal(Listed(_at[0], "de"), (await SetAsync(_at[0])).Addresses[0]);
        Pass(days: 30);
        Assert.Equal([Listed(_at[0], "de"), Listed(_at[4])], (await SetAsync(_at[0], _at[4])).Addresses);
    }

    [Fact]
    public async Task SetAddresses_BySixAccountsInADay_DelaysTheSixthInAnySpelling_AndEachOfTheFiveGetsItsMail()
    {
        string domain = _at[0][1..];
        await SetAsync($"ann{domain}");
        await SetAsync();
        Pass(days: 0.25);
        foreach (string local in (string[])["ann", "a.nn", "ann+1", "an.n+2"])
        {
            TestUser other = _node.NewUser();
            await other.Node.SetAddressesAsync(ClientRequests.SetAddresses(local + domain), other.Token);
            Assert.Single(await _node.Store.MailsAsync(_node.Store.RowOf(other.Account).ToArray()));
        }

        TestUser sixth = _node.NewUser();
        long rows = await _node.Store.CountNoticeRowsAsync();
        Refused refused = await RefusalAsync(sixth, _at[1], $"a.n.n{domain}");

        Assert.Equal(("DELAYED", TimeSpan.FromDays(0.75)), (refused.Reason, refused.RetryAfter));
        Assert.Equal(rows, await _node.Store.CountNoticeRowsAsync());
        Assert.False((await SetAsync($"ann{domain}", $"ann+own{domain}")).Addresses[0].Removed);
        Pass(days: 1);
        await sixth.Node.SetAddressesAsync(ClientRequests.SetAddresses($"ann{domain}"), sixth.Token);
    }

    [Fact]
    public async Task Addresses_OfALoginWithoutARecord_EndAfterThirtyDays_UnlessItStoresOne()
    {
        await SetAsync(_at[0]);
        Assert.Equal([NowMs + Days(30)], await EndsAsync());
        Pass(days: 30);
        Assert.Empty(await EndsAsync());
        await SetAsync(_at[1], _at[2]);
        await SetAsync(_at[2]);
        Pass(days: 29);

        await FreshStartAsync();

        Assert.Equal([Listed(_at[1], removedUntil: NowMs + Days(1)), Listed(_at[2])], (await GetAsync()).Addresses);
    }

    [Fact]
    public async Task Addresses_AfterTheLoginsLastRecordIsGone_GetNoticesForThirtyMoreDays()
    {
        (ClientRecord main, ClientRecord again) = (await _user.EnrolAsync(), await FreshStartAsync());
        await SetAsync(_at[0]);

        await DeleteAsync(main);
        Assert.Equal([0], await EndsAsync());
        await DeleteAsync(again);

        Assert.Equal([NowMs + Days(30)], await EndsAsync());
        Assert.Contains($"{_at[0]} key.deleted x2", await TakeMailsAsync());
    }

    [Theory]
    [InlineData("addresses[0]", "en", "secret@example.com\r\nbcc: eve@example.com")]
    [InlineData("addresses[0]", "en", "secret@example.com\n")]
    [InlineData("addresses[0]", "en", "\uFEFFsecret@example.com")]
    [InlineData("addresses[1]", "en", "secret@example.com", "Secret@example.com")]
    [InlineData("addresses[1]", "en", "secret@example.com", "secret@example.com, eve@example.com")]
    [InlineData("addresses", "en", "secret@a.example", "secret@b.example", "secret@c.example")]
    [InlineData("language", "en\n", "secret@example.com")]
    [InlineData("language", "secret@example.com")]
    public async Task SetAddresses_FieldOutsideItsForm_IsNamed_AndNeitherStoredNorRepeated(
        string field,
        string language,
        params string[] addresses
    )
    {
        long rows = await _node.Store.CountNoticeRowsAsync();
        SetAddressesRequest request = ClientRequests.SetAddresses(addresses);
        request.Language = language;

        Refused refused = await Refused.ByAsync(_user.Node.SetAddressesAsync(request, _user.Token));

        Assert.Equal(("INVALID_REQUEST", field), (refused.Reason, refused.Field));
        Assert.Equal(rows, await _node.Store.CountNoticeRowsAsync());
        Assert.Contains(_node.Log.Lines, line => line.Contains(refused.RequestId, StringComparison.Ordinal));
        Assert.DoesNotContain([refused.ToString(), .. _node.Log.Lines], line => line.Contains("ecret@", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Log_AfterAddressesWereSetListedAndRefused_HasNoneOfThem()
    {
        await SetAsync(_at[0], _at[1]);
        await SetAsync(_at[2], _at[3]);
        await GetAsync();
        Refused refused = await RefusalAsync(_user, _at[4]);

        Assert.Contains(_node.Log.Lines, line => line.Contains("SetAddresses", StringComparison.Ordinal));
        Assert.DoesNotContain([refused.ToString(), .. _node.Log.Lines], line => line.Contains(_at[0][1..], StringComparison.Ordinal));
    }

    [Fact]
    public async Task SetAddresses_WhileMailIsOff_ChecksTheRequestAndChangesNothing()
    {
        NoticeState before = await SetAsync(_at[0]);
        long rows = await _node.Store.CountNoticeRowsAsync();
        _node.Store.NoticeWays = BothWays with { Mail = false };

        Assert.Equal(new NoticeState { Webhook = true }, await SetAsync(_at[1]));
        Assert.Equal("addresses[0]", (await RefusalAsync(_user, "ann")).Field);
        _node.Store.NoticeWays = NoticeWays.None;
        Assert.Equal(new NoticeState(), await GetAsync());

        Assert.Equal(rows, await _node.Store.CountNoticeRowsAsync());
        _node.Store.NoticeWays = BothWays;
        Assert.Equal(before, await GetAsync());
    }

    [Fact]
    public async Task Address_MovedToAnotherAccountOrCutShort_IsNotListed()
    {
        TestUser other = _node.NewUser();
        await SetAsync(_at[0], _at[1]);
        await _node.Store.RunAsync(
            "UPDATE notice_addresses SET address = substr(address, 1, 5) WHERE id = (SELECT max(id) FROM notice_addresses)"
        );
        Assert.Equal(_at[0], Assert.Single((await GetAsync()).Addresses).Address_);

        await _node.Store.Database.WriteAsync(
            sql =>
                sql.TryWrite(
                    "UPDATE notice_addresses SET account = ?1 WHERE account = ?2",
                    _node.Store.RowOf(other.Account).ToArray(),
                    Row
                ),
            CancellationToken.None
        );

        Assert.Empty((await other.Node.GetNoticesAsync(ClientRequests.GetNotices(), other.Token)).Addresses);
    }

    private static Task<Refused> RefusalAsync(TestUser user, params string[] addresses) =>
        Refused.ByAsync(user.Node.SetAddressesAsync(ClientRequests.SetAddresses(addresses), user.Token));

    private static NoticeState.Types.Address Listed(string address, string language = "en", long removedUntil = 0) =>
        new()
        {
            Address_ = address,
            Language = language,
            Removed = removedUntil != 0,
            EndsUnixMs = removedUntil,
        };
}
