using System.Diagnostics.Metrics;
using Custodian.Pkcs11;
using Custodian.Storage;

namespace Custodian.Node.Tests.Keys;

/// <summary>The rate of resealing, and its metrics.</summary>
public sealed class ResealPaceTests : IAsyncLifetime
{
    private SealedNode _node = null!;

    public async Task InitializeAsync() => _node = await SealedNode.OpenAsync();

    public async Task DisposeAsync()
    {
        string[] warnings = [.. _node.Log.TakeWarnings()];
        await _node.DisposeAsync();
        Assert.Empty(warnings);
    }

    [Fact]
    public async Task Watch_Rate_IsKept()
    {
        await _node.AddAsync(20);
        uint version = await _node.RotateSealAsync();
        long began = TimeProvider.System.GetTimestamp();

        await using (_node.Watch(rate: 20))
        {
            await _node.ResealedAsync(version);
        }

        Assert.True(TimeProvider.System.GetElapsedTime(began) > TimeSpan.FromSeconds(0.9));
    }

    [Fact]
    public async Task Watch_RateIsZero_ResealsNothing()
    {
        await _node.AddAsync(2);
        uint version = await _node.RotateSealAsync();

        await using (_node.Watch(rate: 0))
        {
            await Eventually.HoldsAsync(async () => (await _node.UseAsync()).FirstUseMs.ContainsKey((KeyPurpose.Seal, version)));
        }

        Assert.Equal(2, (await _node.UseAsync()).SealedBefore(version));
    }

    [Fact]
    public async Task Watch_Metrics_CountResealedAndRemainingRecords()
    {
        await _node.AddAsync(5);
        uint version = await _node.RotateSealAsync();
        long done = 0;
        long left = -1;
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, listening) =>
            {
                if (
                    instrument.Meter.Name == StoreMetrics.MeterName
                    && instrument.Name.StartsWith("custodian.reseal", StringComparison.Ordinal)
                )
                {
                    listening.EnableMeasurementEvents(instrument);
                }
            },
        };
        listener.SetMeasurementEventCallback<long>(
            (instrument, value, _, _) =>
            {
                // Several records are resealed at once, so their counts come on several threads.
                if (instrument.Name == "custodian.reseal.records")
                {
                    Interlocked.Add(ref done, value);
                }
                else if (instrument.Name == "custodian.reseal.left")
                {
                    left = value;
                }
            }
        );
        listener.Start();

        await using (_node.Watch())
        {
            await _node.ResealedAsync(version);
            await Eventually.HoldsAsync(() => Interlocked.Read(ref done) == 5);
        }

        listener.RecordObservableInstruments();
        Assert.Equal((5L, 0L), (done, left));
    }
}
