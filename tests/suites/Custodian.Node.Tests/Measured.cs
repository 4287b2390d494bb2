using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Custodian.Node.Tests;

/// <summary>Collects what a meter measures from now on.</summary>
internal sealed class Measured : IDisposable
{
    private readonly ConcurrentQueue<(string What, double Value)> _all = [];
    private readonly MeterListener _listener = new();

    internal Measured(IMeterFactory meters, string name = NodeMeter.Name)
    {
        Meter meter = meters.Create(name);
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (ReferenceEquals(instrument.Meter, meter))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<int>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.SetMeasurementEventCallback<double>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.Start();
    }

    /// <summary>
    /// All measurements so far: the instrument with its tags, such as "custodian.refunds outcome=REFUNDED", and the value.
    /// </summary>
    internal IReadOnlyCollection<(string What, double Value)> All => _all;

    /// <summary>Has the instruments measured that are only asked now and then.</summary>
    internal void Observe() => _listener.RecordObservableInstruments();

    public void Dispose() => _listener.Dispose();

    private void Add(Instrument instrument, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags) =>
        _all.Enqueue((string.Join(' ', [instrument.Name, .. tags.ToArray().Select(tag => $"{tag.Key}={tag.Value}")]), value));
}
