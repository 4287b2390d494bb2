using System.Diagnostics.Metrics;
using Custodian.Node.Tests.Host;
using Custodian.Node.Tests.Storage;
using Custodian.Server.Delivery;
using Custodian.Server.Replicas;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Delivery;

/// <summary>Tests with a node's store, a scripted peer, and a clock that stands still.</summary>
public abstract class DeliveryTests : IAsyncLifetime
{
    private protected readonly StoreFolder _folder = new();
    private protected readonly SettingsFolder _settings = new();
    private protected readonly TestClock _clock = new();
    private protected readonly TestLog _log = new();
    private protected readonly ScriptedPeer _peer;
    private protected readonly NodeStore _store;

    private readonly ServiceProvider _metering = new ServiceCollection().AddMetrics().BuildServiceProvider();

    private protected DeliveryTests(bool isMail)
    {
        (_peer, _store) = (new ScriptedPeer(isMail), _folder.Open());
        _settings.WriteSecret("ca.pem", _peer.Pem);
    }

    private protected long NowMs => _clock.GetUtcNow().ToUnixTimeMilliseconds();

    private IMeterFactory Meters => _metering.GetRequiredService<IMeterFactory>();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _store.DisposeAsync();
        Assert.Empty(_log.TakeWarnings());
        Array.ForEach<IDisposable>([_peer, _metering, _log, _settings, _folder], part => part.Dispose());
    }

    /// <summary>Takes steps until the loop wants to pause. Returns that pause.</summary>
    private protected static async Task<TimeSpan> DrainAsync(DeliveryLoop loop)
    {
        TimeSpan pause;
        while ((pause = await loop.StepAsync(CancellationToken.None)) == TimeSpan.Zero) { }
        return pause;
    }

    private protected DeliveryContext Context(Leadership? leadership = null) =>
        new(_store, leadership ?? Leadership.Sole, Meters.Create(NodeMeter.Name), _clock, _log.CreateLogger(""));

    private protected Task WriteAsync(Action<Sql> write) => _store.Database.WriteAsync(write, WriteTurn.Patient, CancellationToken.None);

    private protected async Task<double> MetricAsync(DeliveryLoop loop, string what)
    {
        await loop.MeasureAsync(CancellationToken.None);
        using var measured = new Measured(Meters);
        measured.Observe();
        return measured.All.Single(found => found.What == $"custodian.notices.{what}").Value;
    }
}
