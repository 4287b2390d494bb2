using Custodian.Protocol.Wire;
using Custodian.Vault;

namespace Custodian.Client.Tests.Notices;

/// <summary>Tests how the SDK reads and changes addresses at three custodians and a vault. The user has neither a key nor a vault.</summary>
public sealed class NoticeFlowTests : IAsyncLifetime
{
    private const string Anna = "anna@example.com";
    private const string Thief = "thief@example.org";

    private static readonly Dictionary<string, Action<NoticeState>> Lies = new()
    {
        ["a text that is no address"] = state => state.Addresses.Add(Row("call 555-0100\u001b[2J")),
        ["an address in capitals"] = state => state.Addresses.Add(Row("Ben@example.com")),
        ["a text that is no language"] = state => state.Addresses.Add(Row(Thief, language: "de\n")),
        ["one address twice"] = state => state.Addresses.Add([Row(Thief), Row(Thief, isRemoved: true)]),
        ["three present addresses"] = state => state.Addresses.Add("abc".Select(c => Row($"{c}@example.org"))),
        ["five addresses"] = state => state.Addresses.Add("abcde".Select(c => Row($"{c}@example.org", isRemoved: true))),
        ["addresses without mail"] = state =>
        {
            state.Mail = false;
            state.Addresses.Add(Row(Thief));
        },
        ["it drops the new address"] = state => state.Addresses.Clear(),
        ["it adds an address"] = state => state.Addresses.Add(state.Addresses.Count == 1 ? [Row(Thief)] : []),
    };

    private TestCustodians _nodes = null!;
    private TestVault _vault = null!;
    private CustodianClient _client = null!;

    public static TheoryData<string> EveryLie => [.. Lies.Keys];

    private UserServers Servers => new() { Custodians = _client, Vault = _vault.OptionsFor("anna") with { MaxRetries = 0 } };

    public async ValueTask InitializeAsync()
    {
        (_nodes, _vault) = (await TestCustodians.StartAsync(nodes: 3, threshold: 2), await TestVault.StartAsync());
        _client = NewClient(_nodes.Set);
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _nodes.DisposeAsync();
        await _vault.DisposeAsync();
    }

    [Fact]
    public async Task Change_WithTheLoginAlone_ReachesEveryServerAndIsNotSentTwice()
    {
        await Servers.ChangeAddressesAsync(Add(Anna));
        Assert.Empty((await Servers.ChangeAddressesAsync(Add(Anna))).Failed);

        NoticeOverview shown = await Servers.NoticesAsync();

        Assert.Equal([.. _nodes.Nodes.Select(node => node.Id.Value), "test-vault"], shown.Servers.Select(server => server.Name));
        Assert.Equal([ServerRole.Custodian, ServerRole.Vault], shown.Servers.Select(server => server.Role).Distinct());
        Assert.All(shown.Servers, server =>
            Assert.Equal([new KeptAddress(NoticeAddress.Parse(Anna), "de", false, null)], server.Addresses)
        );
        Assert.Equal(1, Node(0).Script.Count("SetAddresses"));
    }

    [Fact]
    public async Task Change_OneServerHasAThiefsAddress_CopiesItToNoOther()
    {
        Plant(0, Thief);

        Assert.Equal([$"{Thief} {Anna}", Anna, Anna, Anna], Texts(await Servers.ChangeAddressesAsync(Add(Anna))));
        Assert.Equal(
            [$"{Thief} -{Anna}", $"-{Anna}", $"-{Anna}", $"-{Anna}"],
            Texts(await Servers.ChangeAddressesAsync(new AddressChange { Remove = [NoticeAddress.Parse(Anna)] }))
        );
    }

    [Fact]
    public async Task Change_ANodeIsDown_NamesItAndCanBeRepeated()
    {
        await _nodes.Nodes[1].StopAsync();

        NoticeOverview first = await Servers.ChangeAddressesAsync(Add(Anna));
        await _nodes.Nodes[1].StartAsync();
        await using CustodianClient later = NewClient(_nodes.Set);

        Assert.Equal([(Node(1).Id.Value, NoticeProblem.Unreachable)], first.Failed.Select(server => (server.Name, server.Problem)));
        Assert.Equal([Anna, "", Anna, Anna], Texts(first));
        Assert.Equal([Anna, Anna, Anna], Texts(await later.ChangeAddressesAsync(Add(Anna))));
    }

    [Fact]
    public async Task Change_TheAnswerIsLost_IsSentAgain()
    {
        Node(0).Script.LosesAnswer = method => method == "SetAddresses" && Node(0).Script.Count(method) == 1;
        await using CustodianClient patient = _nodes.NewClient("anna");

        Assert.Equal([Anna, Anna, Anna], Texts(await patient.ChangeAddressesAsync(Add(Anna))));
    }

    [Fact]
    public async Task Change_ServerThatSendsNoMail_LearnsNoAddressAndIsNoFailure()
    {
        Node(1).Notices.SendsMail = false;
        Node(1).Notices.Edit = state => state.Webhook = true;

        NoticeOverview changed = await Servers.ChangeAddressesAsync(Add(Anna));

        Assert.Equal(
            [(true, false), (false, true), (true, false), (true, false)],
            changed.Servers.Select(server => (server.SendsMail, server.HasWebhook))
        );
        Assert.Empty(changed.Failed);
        Assert.Equal(0, Node(1).Script.Count("SetAddresses"));
    }

    [Fact]
    public async Task Change_ServersHaveNoRoomOrRefuse_SaysWhyAndKeepsWhatTheyShowed()
    {
        Plant(0, "a@example.org", "b@example.org");
        Plant(1, "a@example.org", "b@example.org");
        Plant(1, "c@example.org", "d@example.org");
        Plant(1);
        Node(2).Script.Refuse(RefusedCall.Because(RefusalReason.Delayed, TimeSpan.FromHours(3)), "SetAddresses");
        _vault.Script.Accepts = _ => false;

        NoticeOverview changed = await Servers.ChangeAddressesAsync(Add(Anna));

        Assert.Equal(
            [(NoticeProblem.TwoAddresses, 2), (NoticeProblem.FourAddresses, 4), (NoticeProblem.Delayed, 0), (NoticeProblem.Refused, 0)],
            changed.Failed.Select(server => (server.Problem, server.Addresses.Count))
        );
        Assert.Equal(TimeSpan.FromHours(3), changed.Failed[2].Outcome.Refusal?.RetryAfter);
        Assert.Equal(RefusalReason.TokenRejected, changed.Failed[3].Outcome.Refusal?.Reason);
    }

    [Theory]
    [MemberData(nameof(EveryLie))]
    public async Task Change_ServersLie_AreFaultyAndShowNothing(string lie)
    {
        Node(0).Notices.Edit = _vault.Memory.Notices.Edit = Lies[lie];

        NoticeOverview changed = await Servers.ChangeAddressesAsync(Add(Anna));

        Assert.Equal([NoticeProblem.Faulty, NoticeProblem.Faulty], changed.Failed.Select(server => server.Problem));
        Assert.Equal(["", Anna, Anna, ""], Texts(changed));
    }

    [Fact]
    public async Task Notices_AnImpossibleEnd_IsTheLastPossibleTime()
    {
        Plant(0, Anna);
        Node(0).Notices.Edit = state => state.Addresses[0].EndsUnixMs = long.MaxValue;

        Assert.Equal(9999, (await _client.NoticesAsync()).Servers[0].Addresses[0].Ends?.Year);
    }

    [Fact]
    public async Task Change_TheAppHasNoTokenForTheVault_StillReportsTheNodes()
    {
        UserServers servers = new()
        {
            Custodians = _client,
            Vault = Servers.Vault! with { Token = _ => throw new IOException("no such file") },
        };

        NoticeOverview changed = await servers.ChangeAddressesAsync(Add(Anna));

        Assert.Equal([Anna, Anna, Anna, ""], Texts(changed));
        Assert.Equal(NodeCondition.NoToken, Assert.Single(changed.Failed).Outcome.Condition);
    }

    [Theory]
    [InlineData("nothing", 2)]
    [InlineData("a key", 3)]
    [InlineData("a sheet", 3)]
    [InlineData("a sheet, and is silent", 2)]
    public async Task Change_ARetiredNode_GetsItOnlyIfItAnswersAndHoldsSomething(string held, int servers)
    {
        if (held == "a key")
        {
            (await _client.EnrollAsync(ScriptedSet.Key, "four words make sense")).Dispose();
        }
        else if (held != "nothing")
        {
            await Sheets.SheetSteps.MakeAsync(_client);
        }

        if (held == "a sheet, and is silent")
        {
            Node(2).Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "GetNotices");
        }

        await using CustodianClient client = NewClient(
            CustodianSet.Create(_nodes.Set.Id, 2, _nodes.Set.Nodes.Select(node => node with { Retired = node.Id == Node(2).Id }))
        );

        Assert.Equal(Enumerable.Repeat(Anna, servers), Texts(await client.ChangeAddressesAsync(Add(Anna))));
        Assert.Equal(servers - 2, Node(2).Script.Count("SetAddresses"));
    }

    [Fact]
    public async Task SendTestMail_ServersOfEveryKind_AsksThoseWithAnAddressAndSaysWhichWillWrite()
    {
        await Servers.ChangeAddressesAsync(Add(Anna));
        Plant(0);
        Node(2).Script.Refuse(RefusedCall.Because(RefusalReason.Delayed, TimeSpan.FromHours(3)), "SendTestMail");

        NoticeOverview tested = await Servers.SendTestMailAsync();

        Assert.Equal(
            [NoticeProblem.None, NoticeProblem.None, NoticeProblem.Delayed, NoticeProblem.None],
            tested.Servers.Select(server => server.Problem)
        );
        Assert.Equal([$"-{Anna}", Anna, Anna, Anna], Texts(tested));
        Assert.Equal(TimeSpan.FromHours(3), Assert.Single(tested.Failed).Outcome.Refusal?.RetryAfter);
        Assert.Equal(0, Node(0).Script.Count("SendTestMail"));
    }

    [Fact]
    public async Task SendTestMail_WithoutAVault_AsksEachNodeOnce()
    {
        await _client.ChangeAddressesAsync(Add(Anna));

        Assert.Empty((await _client.SendTestMailAsync()).Failed);

        Assert.All(_nodes.Nodes, node => Assert.Equal(1, node.Scripted.Script.Count("SendTestMail")));
    }

    [Fact]
    public async Task Notices_Cancelled_Throws()
    {
        UserServers servers = new() { Vault = Servers.Vault };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => servers.NoticesAsync(new CancellationToken(canceled: true)));
    }

    private static CustodianClient NewClient(CustodianSet set)
    {
        CustodianClientOptions options = TestCustodians.OptionsFor("anna");
        options.MaxRetries = 0;
        return new CustodianClient(set, options);
    }

    private static AddressChange Add(string address) => new() { Add = [NoticeAddress.Parse(address)], Language = "de-AT" };

    private static NoticeState.Types.Address Row(string address, string language = "en", bool isRemoved = false) =>
        new()
        {
            Address_ = address,
            Language = language,
            Removed = isRemoved,
        };

    /// <summary>The addresses of each server. A removed one has a minus sign.</summary>
    private static IEnumerable<string> Texts(NoticeOverview overview) =>
        overview.Servers.Select(server =>
            string.Join(' ', server.Addresses.Select(kept => $"{(kept.IsRemoved ? "-" : "")}{kept.Address}"))
        );

    private ScriptedNode Node(int index) => _nodes.Nodes[index].Scripted;

    private void Plant(int node, params string[] addresses) =>
        Node(node).Notices.Set(TestTokens.Read(TestTokens.For(Node(node).Id.Value, "anna"))!, addresses, "en");
}
