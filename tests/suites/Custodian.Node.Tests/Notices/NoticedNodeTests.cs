using Custodian.Node.Tests.Api.Node;
using Custodian.Server;

namespace Custodian.Node.Tests.Notices;

/// <summary>Tests with a new user at a node that stores mails and webhooks, and delivers none.</summary>
public abstract class NoticedNodeTests : IClassFixture<TestNode>, IAsyncLifetime
{
    private protected static readonly NoticeWays BothWays = new(Mail: true, [ClientRecord.Set.Value]);
    private protected static readonly SetId Again = ClientRecord.Set.FreshStart(2)!.Value;

    private protected readonly TestNode _node;
    private protected readonly TestUser _user;

    /// <summary>Five addresses that no other test has.</summary>
    private protected readonly string[] _at;

    private protected NoticedNodeTests(TestNode node)
    {
        (_node, _user) = (node, node.NewUser());
        _at = [.. "abcde".Select(name => $"{name}@{_user.Account.ToString()[..16]}.example")];
        node.Store.NoticeWays = BothWays;
    }

    private protected byte[] Row => _node.Store.RowOf(_user.Account).ToArray();

    private protected long NowMs => _node.Store.NowMs();

    public async ValueTask InitializeAsync() => await _node.Store.ForgetNoticesAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private protected static long Days(double days) => (long)TimeSpan.FromDays(days).TotalMilliseconds;

    private protected void Pass(double days) => _node.Clock.DateAhead += TimeSpan.FromDays(days);

    private protected Task<List<string>> TakeMailsAsync() => _node.Store.TakeMailsAsync(Row);

    private protected async Task<NoticeState> SetAsync(params string[] addresses) =>
        await _user.Node.SetAddressesAsync(ClientRequests.SetAddresses(addresses), _user.Token);

    private protected async Task<NoticeState> GetAsync() => await _user.Node.GetNoticesAsync(ClientRequests.GetNotices(), _user.Token);

    private protected async Task<List<long>> EndsAsync() => [.. (await GetAsync()).Addresses.Select(address => address.EndsUnixMs)];

    /// <summary>Enrols the user in the account <see cref="Again"/>.</summary>
    private protected async Task<ClientRecord> FreshStartAsync()
    {
        ClientRecord record = _user.NewRecordIn(Again);
        (PrepareRequest prepare, ActivateRequest activate) = (record.Prepare(), record.ActivateMessage());
        prepare.SetId = activate.SetId = Again.Value;
        DepositRequest deposit = record.DepositMessage((await _user.Node.PrepareAsync(prepare, _user.Token)).SealedKey);
        deposit.SetId = Again.Value;
        await _user.Node.DepositAsync(deposit, _user.Token);
        await _user.Node.ActivateAsync(activate, _user.Token);
        return record;
    }

    private protected async Task DeleteAsync(ClientRecord record, RecordState state = RecordState.Active)
    {
        DeleteRequest request = record.DeleteMessage(state);
        request.SetId = record.Fields.SetId.Value;
        await _user.Node.DeleteAsync(request, _user.Token);
    }
}
