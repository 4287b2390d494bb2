using System.Collections.Concurrent;
using Custodian.Client.Access;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>Three real nodes with a threshold of two. Each has its own clock, and a proxy that can block its calls.</summary>
[CollectionDefinition(Collection)]
public sealed class ThreeNodesThatCrash : IAsyncLifetime, ICollectionFixture<ThreeNodesThatCrash>
{
    /// <summary>The name of the collection.</summary>
    public const string Collection = "three nodes that crash";

    internal CrashBench Bench { get; private set; } = null!;

    /// <inheritdoc/>
    public async ValueTask InitializeAsync() => Bench = await CrashBench.StartAsync(3, 2);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await Bench.DisposeAsync();
}

/// <summary>Runs many crash cases at the same time. Each has its own subject and its own <see cref="CrashScript"/>.</summary>
internal sealed class CrashBench : IAsyncDisposable
{
    /// <summary>The limit of cases that run at the same time.</summary>
    internal const int ConcurrencyLimit = 4;

    private readonly ConcurrentDictionary<string, CrashScript> _scripts = [];
    private readonly SemaphoreSlim _stepping = new(1, 1);
    private readonly SemaphoreSlim _places = new(ConcurrencyLimit, ConcurrencyLimit);
    private readonly List<FakeClock> _clocks;
    private readonly Fronts _fronts;
    private TimeSpan _ahead;

    private CrashBench(Realm realm, List<FakeClock> clocks, Fronts fronts) => (Realm, _clocks, _fronts) = (realm, clocks, fronts);

    internal Realm Realm { get; }

    internal static async Task<CrashBench> StartAsync(int nodes, int threshold)
    {
        List<FakeClock> clocks = [];
        Realm realm = await Realm.StartAsync(nodes, threshold, prepare: node => clocks.Add(FakeClock.For(node)));
        var bench = new CrashBench(realm, clocks, await Fronts.StartAsync(realm));
        for (int i = 0; i < nodes; i++)
        {
            int node = i;
            bench._fronts[i].Add((call, next) => bench.PassAsync(node, call, next));
        }

        return bench;
    }

    /// <summary>Creates a subject with its script.</summary>
    internal (string Subject, CrashScript Script) NewSubject()
    {
        string subject = Realm.NewSubject();
        return (subject, _scripts[subject] = new CrashScript(Realm.Nodes.Count));
    }

    /// <summary>Waits for a free place. While a case has its place, the clocks are not stepped.</summary>
    internal Task EnterAsync() => _places.WaitAsync();

    internal void Leave() => _places.Release();

    /// <summary>
    /// Steps the clocks of all nodes, so that a test need not wait as a person would. A case calls this. It runs when all other cases have
    /// ended or also wait here. Otherwise a record could expire between its Deposit and its Activate, or a token would have the wrong time.
    /// </summary>
    internal async Task PassAsync(TimeSpan time)
    {
        // No node asks for a longer wait than this. So one step serves all cases that wait now.
        TimeSpan step = Limits.PendingProtection + TimeSpan.FromSeconds(1);
        Assert.InRange(time, TimeSpan.Zero, step);
        TimeSpan wanted = _ahead + step;
        Leave();
        await _stepping.WaitAsync();
        for (int i = 0; i < ConcurrencyLimit; i++)
        {
            await EnterAsync();
        }

        try
        {
            if (_ahead < wanted)
            {
                _ahead = wanted;
                await FakeClock.StepAsync(_clocks, _ahead);
                Realm.Issuer.Ahead = _ahead;
            }
        }
        finally
        {
            _places.Release(ConcurrencyLimit);
            _stepping.Release();
        }

        await EnterAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _fronts.DisposeAsync();
        foreach (CrashScript script in _scripts.Values)
        {
            script.Dispose();
        }

        await Realm.DisposeAsync();
        _places.Dispose();
        _stepping.Dispose();
    }

    private Task<byte[]> PassAsync(int node, LyingCall call, Func<Task<byte[]>> next) =>
        _scripts[Subject(call)].PassAsync(node, call, next);

    private static string Subject(LyingCall call) => TokenClaims.Read(CrashScript.TokenOf(call))!.Subject;
}
