using System.Collections.Concurrent;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The result of one call.</summary>
/// <param name="Took">How long its caller waited.</param>
/// <param name="Failure">The error; null if the call succeeded.</param>
internal sealed record LoadedCall(TimeSpan Took, RpcException? Failure);

/// <summary>
/// Makes many accounts call one node. Each call is a Prepare: the most expensive call that needs only a valid token. The load keeps a fixed
/// number of calls under way, or starts a fixed number each second, as independent users do.
/// </summary>
internal sealed class Load : IDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);

    private readonly RawCaller[] _callers;
    private readonly (PrepareRequest Request, Metadata Headers)[] _calls;
    private int _next;

    /// <param name="realm">The first node of this realm is called.</param>
    /// <param name="accounts">The number of accounts that take turns.</param>
    internal Load(Realm realm, int accounts)
    {
        NodeProcess node = realm.Nodes[0];
        _callers = [.. Enumerable.Range(0, 4).Select(_ => new RawCaller(node.Address, realm.CaFile, () => null))];
        _calls = [.. Enumerable.Range(0, accounts).Select(_ => NewCall(realm, node))];
    }

    /// <summary>Keeps this many calls under way at all times.</summary>
    internal async Task<IReadOnlyList<LoadedCall>> ClosedAsync(int atOnce, TimeSpan duration)
    {
        long started = TimeProvider.System.GetTimestamp();
        var done = new ConcurrentBag<LoadedCall>();
        await Task.WhenAll(
            Enumerable
                .Range(0, atOnce)
                .Select(async _ =>
                {
                    while (TimeProvider.System.GetElapsedTime(started) < duration)
                    {
                        done.Add(await CallAsync());
                    }
                })
        );
        return [.. done];
    }

    /// <summary>Starts this many calls each second, even if earlier ones have not ended.</summary>
    internal async Task<IReadOnlyList<LoadedCall>> OpenAsync(double perSecond, TimeSpan duration)
    {
        long started = TimeProvider.System.GetTimestamp();
        var begun = new List<Task<LoadedCall>>();
        using var timer = new PeriodicTimer(Tick, TimeProvider.System);
        for (TimeSpan passed = TimeSpan.Zero; passed < duration; passed = TimeProvider.System.GetElapsedTime(started))
        {
            while (begun.Count < perSecond * passed.TotalSeconds)
            {
                begun.Add(CallAsync());
            }

            await timer.WaitForNextTickAsync();
        }

        return await Task.WhenAll(begun);
    }

    public void Dispose() => Array.ForEach(_callers, c => c.Dispose());

    private static (PrepareRequest Request, Metadata Headers) NewCall(Realm realm, NodeProcess node)
    {
        string subject = realm.NewSubject();
        var (set, record) = (SetId.Parse(realm.SetId), RecordId.Draw());
        AccountId account = AccountId.Derive(set, realm.Issuer.Name, subject);
        var request = new PrepareRequest
        {
            RecordId = ByteString.CopyFrom(record.ToArray()),
            SetId = realm.SetId,
            Blinded = new SoloRecord.Blinded(account, record, NodeId.Parse(node.NodeId)).Bytes,
        };
        return (request, new Metadata { { "authorization", $"Bearer {realm.Issuer.TokenFor(node.NodeId, subject)}" } });
    }

    private async Task<LoadedCall> CallAsync()
    {
        int number = Interlocked.Increment(ref _next);
        (PrepareRequest request, Metadata headers) = _calls[number % _calls.Length];
        long started = TimeProvider.System.GetTimestamp();
        try
        {
            await _callers[number % _callers.Length].Client.PrepareAsync(request, headers);
            return new LoadedCall(TimeProvider.System.GetElapsedTime(started), null);
        }
        catch (RpcException failure)
        {
            return new LoadedCall(TimeProvider.System.GetElapsedTime(started), failure);
        }
    }
}
