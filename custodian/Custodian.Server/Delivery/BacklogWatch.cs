using Custodian.Server.Data;

namespace Custodian.Server.Delivery;

/// <summary>Counts the notices that wait, and deletes ended addresses. It has its own loop, so both go on while a receiver hangs.</summary>
internal sealed class BacklogWatch(IEnumerable<DeliveryLoop> loops, DeliveryContext context) : BackgroundLoop(context.Logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    protected override async Task TurnAsync(CancellationToken stop)
    {
        // The server's start does not wait for the first count.
        await Task.Yield();
        try
        {
            foreach (DeliveryLoop loop in loops)
            {
                await loop.MeasureAsync(stop);
            }

            foreach (MailLoop mail in loops.OfType<MailLoop>())
            {
                while (await mail.TryRemoveEndedAsync(stop)) { }
            }
        }
        catch (StorageException)
        {
            // The calls and the readiness report a database that fails.
        }

        await Task.Delay(Interval, context.Time, stop);
    }
}
