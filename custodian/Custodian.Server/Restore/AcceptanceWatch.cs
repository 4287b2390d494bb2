using Custodian.Server.Data;
using Custodian.Server.Health;
using Custodian.Server.Log;

namespace Custodian.Server.Restore;

/// <summary>
/// If the server's database is a restored copy, this class keeps the server unready until an operator has accepted the loss of newer
/// changes. Another process writes the acceptance into the database, so the server needs no restart. The database can also turn out to be a
/// copy while the server runs, when peers show newer checkpoints.
/// </summary>
internal sealed class AcceptanceWatch : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly IWitnessedStore _store;
    private readonly Readiness _readiness;
    private readonly ILogger _logger;
    private readonly BackgroundLoop _loop;
    private bool _isHeld;

    private AcceptanceWatch(IWitnessedStore store, Readiness readiness, ILogger logger, Restoration? restoration)
    {
        (_store, _readiness, _logger) = (store, readiness, logger);
        Follow(restoration);
        _loop = new BackgroundLoop(WatchAsync, logger);
    }

    /// <summary>Checks whether the database awaits an acceptance, now and once a second.</summary>
    internal static async Task<AcceptanceWatch> StartAsync(
        IWitnessedStore store,
        Readiness readiness,
        ILogger logger,
        CancellationToken cancellation
    ) => new(store, readiness, logger, await store.ReadRestorationAsync(cancellation));

    public ValueTask DisposeAsync() => _loop.DisposeAsync();

    private async Task WatchAsync(CancellationToken stop)
    {
        await Task.Delay(Interval, TimeProvider.System, stop);
        if (!_isHeld && !_store.AwaitsAcceptance)
        {
            return;
        }

        try
        {
            Follow(await _store.ReadRestorationAsync(stop));
        }
        catch (StorageException)
        {
            // Keep waiting: without the database, nobody can have accepted the loss. The calls report that the database fails.
        }
    }

    private void Follow(Restoration? restoration)
    {
        if (!_isHeld && restoration is { AwaitsAcceptance: true })
        {
            // Anyone may read this text. Only the log and the command 'status' tell the operator the time of the loss, and what to do.
            _readiness.Fails(ReadinessPart.Restoration, "the database is a copy that lacks changes, which is not accepted yet");
            LogLines.AwaitsAcceptance(_logger, restoration.Advice);
            _isHeld = true;
        }
        else if (_isHeld && restoration is { AwaitsAcceptance: false } && !_store.AwaitsAcceptance)
        {
            LogLines.Accepted(_logger, restoration.Words, restoration.Texts.Server, restoration.Texts.Calls);
            _readiness.Holds(ReadinessPart.Restoration);
            _isHeld = false;
        }
    }
}
