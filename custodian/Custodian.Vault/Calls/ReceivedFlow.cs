using Custodian.Server.Limits;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Calls;

/// <summary>Handles Received: returns what happened to the grants for the caller after a cursor. Changes nothing.</summary>
/// <remarks>
/// A call that waits holds no connection to the database, and gives back its place among <c>limits:calls</c>. So any number of businesses
/// can wait without taking from those who work. Like an Open, it reads its whole answer before it sends any of it.
/// </remarks>
internal sealed class ReceivedFlow(
    VaultProfile profile,
    VaultStore store,
    LongReadLimit reads,
    RollbackGate database,
    FailoverGuard failover,
    CallLimits limits,
    IHostApplicationLifetime lifetime,
    TimeProvider time
)
{
    /// <summary>How many calls of one caller can wait at once, and how many can send. A business may run that many processes.</summary>
    private const int CallsOfCaller = 32;

    private const int WaitingAtOnce = 4096;

    /// <summary>Each of them may hold 4 MiB.</summary>
    private const int SendingAtOnce = 256;

    private readonly WaitingCalls _waiting = new(WaitingAtOnce, CallsOfCaller, limits);
    private readonly WaitingCalls _sending = new(SendingAtOnce, CallsOfCaller, limits);

    /// <summary>How many calls wait for an event now.</summary>
    internal int Waiting => _waiting.Count;

    internal async Task<Outcome<Sent>> ExecuteAsync(
        ReceivedRequest wire,
        Caller caller,
        CallScope scope,
        AnswerStream<ReceivedResponse> answer
    )
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        ReceivedCursor? cursor = ReceivedCursor.Read(wire.Cursor.Span);
        database.Require();
        if (wire.WaitMs > 0)
        {
            var wait = TimeSpan.FromMilliseconds(Math.Min(wire.WaitMs, ReceivedCursor.LongestWait.TotalMilliseconds));
            using ReaderSignals.Watch watch = store.Signals.Begin(row);
            if (!await HasEventsAsync(row, cursor, scope.Waiting))
            {
                scope.CallSlot?.Dispose();
                await _waiting.RunAsync(scope, end => WaitAsync(watch, row, cursor, wait, end), answer.Gone);
                database.Require();
            }
        }

        var watched = new WatchedAnswer<ReceivedResponse>(answer, time);
        return await _sending.RunAsync(scope, end => AnswerAsync(row, cursor, caller, watched, end), answer.Gone, () => watched.GoesOn);
    }

    /// <summary>Waits for an event, until the time is over or the server stops.</summary>
    /// <remarks>A replica learns of events a little late, so a call can be woken for one that its reader has already.</remarks>
    private async Task<bool> WaitAsync(ReaderSignals.Watch watch, byte[] row, ReceivedCursor? cursor, TimeSpan wait, CancellationToken end)
    {
        using var timeout = new CancellationTokenSource(wait, time);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(end, timeout.Token, lifetime.ApplicationStopping);
        do
        {
            await watch.WokenAsync(over.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            end.ThrowIfCancellationRequested();
        } while (!over.IsCancellationRequested && !await HasEventsAsync(row, cursor, end));

        return !over.IsCancellationRequested;
    }

    private Task<bool> HasEventsAsync(byte[] row, ReceivedCursor? cursor, CancellationToken waiting) =>
        store.Database.ReadAsync(sql => new ReceivedAnswer(sql, row, cursor).HasEvents, waiting);

    private async Task<Outcome<Sent>> AnswerAsync(
        byte[] row,
        ReceivedCursor? cursor,
        Caller caller,
        WatchedAnswer<ReceivedResponse> answer,
        CancellationToken end
    )
    {
        using var spool = new Spool(store.Contents, profile.Quotas.ReserveBytes / 2);
        (ReceivedStart start, UnreplicatedEntry? newest) = await reads.ReadAsync(
            caller,
            sql =>
            {
                // The call may have waited since before the suspension.
                SuspensionColumn.Refuse(sql, row);
                var events = new ReceivedAnswer(sql, row, cursor);
                var first = new ReceivedStart { Restored = events.IsRestored, More = events.Write(spool.Add) };
                return (first, failover.Note(sql, events.NewestEntry));
            },
            end
        );
        await failover.SecureAsync(newest, end);
        database.Require();
        start.TimeMs = time.GetUtcNow().ToUnixTimeMilliseconds();
        await answer.SendAsync(new ReceivedResponse { Start = start }, end);
        foreach (ReceivedResponse message in spool.Read(ReceivedResponse.Parser))
        {
            await answer.SendAsync(message, end);
        }

        return Sent.All;
    }
}
