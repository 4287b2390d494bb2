namespace Custodian.Vault.Service.Host;

/// <summary>
/// Wakes the calls that wait on this replica for events that other replicas wrote. It makes one short read for all of these calls, and none
/// while no call waits.
/// </summary>
internal sealed class GrantEventWatch(VaultStore store, ILogger<GrantEventWatch> logger) : BackgroundLoop(logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly GrantEventFeed _feed = new();

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await Task.Delay(Interval, TimeProvider.System, stop);
        if (!store.Signals.IsWatched)
        {
            _feed.Skip();
            return;
        }

        try
        {
            store.Signals.Wake(await store.Database.ReadAsync(_feed.Look, stop));
        }
        catch (StorageException)
        {
            // The calls and the readiness report a database that fails. No event is missed: the next look wakes all calls.
            _feed.Skip();
        }
    }
}
