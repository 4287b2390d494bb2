using System.Diagnostics;
using System.Security.Cryptography;
using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>
/// A command's lock on a shared database. It is renewed until it is disposed. After a crash it ends by itself, within
/// <c>database:postgres:lease_ms</c>.
/// </summary>
internal sealed class Lease : IAsyncDisposable
{
    /// <summary>No replica starts while a command holds this lease, and no command gets it while a replica is live.</summary>
    internal const string Alone = "alone";

    /// <summary>The lease of the replica that leads. It is the only one that no command takes.</summary>
    internal const string Leader = "leader";

    private readonly DatabaseOptions _options;
    private readonly Sql _sql;
    private readonly string _name;
    private readonly string _holder = RandomNumberGenerator.GetHexString(16, lowercase: true);
    private readonly CancellationTokenSource _lost = new();
    private readonly CancellationTokenSource _released = new();
    private Task _renewing = Task.CompletedTask;

    private Lease(DatabaseOptions options, string name) =>
        (_options, _name, _sql, Lost) = (options, name, options.OpenWriter(), _lost.Token);

    /// <summary>Is cancelled if the lease was not renewed in time. Another command may hold it then.</summary>
    internal CancellationToken Lost { get; }

    private TimeSpan Length => _options.Postgres!.Lease;

    private long NowMs => _options.Clock.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Takes a lease. Returns null if another command holds it, and for <see cref="Alone"/> also while a replica is live.</summary>
    /// <exception cref="StorageException">The database cannot be reached.</exception>
    internal static async Task<Lease?> TryTakeAsync(DatabaseOptions options, string name)
    {
        var lease = new Lease(options, name);
        lease._sql.IsHurried = true;
        bool isTaken = false;
        try
        {
            isTaken = await Task.Run(lease.TryTake);
            return isTaken ? lease : null;
        }
        finally
        {
            if (!isTaken)
            {
                lease.Close();
            }
        }
    }

    /// <summary>Whether anybody holds a lease now.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static bool IsHeld(DatabaseOptions options, string name) => options.Read(sql => LeaseTable.IsHeld(sql, name));

    /// <summary>Commits a transaction that asks whether this command still holds the lease.</summary>
    /// <exception cref="StorageException">The database did not commit it.</exception>
    internal bool Confirm()
    {
        using Sql sql = _options.OpenWriter();
        return sql.InTransaction(() => LeaseTable.Read(sql, _name) is { } row && row.Holder == _holder && row.IsHeldAt(NowMs));
    }

    /// <summary>Gives the lease back.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_released.IsCancellationRequested)
        {
            return;
        }

        await _released.CancelAsync();
        await _renewing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            _sql.InTransaction(() => LeaseTable.End(_sql, _name, _holder, NowMs));
        }
        catch (StorageException)
        {
            // The lease runs out, as after a crash.
        }
        finally
        {
            Close();
        }
    }

    private bool TryTake()
    {
        long began = 0;
        bool isTaken = _sql.InTransaction(() =>
        {
            LeaseRow? last = LeaseTable.Read(_sql, _name);
            (began, long nowMs) = (Stopwatch.GetTimestamp(), NowMs);
            bool isFree =
                last?.IsHeldAt(nowMs) != true && (_name != Alone || ReplicaTable.ReadLive(_sql, UnixTime.FromMs(nowMs)).Count == 0);
            if (isFree)
            {
                LeaseTable.Write(_sql, _name, new LeaseRow(_holder, nowMs, nowMs + (long)Length.TotalMilliseconds));
            }

            return isFree;
        });
        if (isTaken)
        {
            LoseOneLengthAfter(began);
            _renewing = RenewAsync();
        }

        return isTaken;
    }

    /// <summary>A renewal does not wait for the writers' lock, because the command itself may hold that for long.</summary>
    private async Task RenewAsync()
    {
        while (!_lost.IsCancellationRequested)
        {
            await Task.Delay(ReplicaRules.RenewalPause(Length), TimeProvider.System, _released.Token);
            long began = Stopwatch.GetTimestamp();
            switch (TryRenew())
            {
                case true:
                    LoseOneLengthAfter(began);
                    break;
                case false:
                    await _lost.CancelAsync();
                    break;
            }
        }
    }

    /// <returns>Whether the lease was still held; null if the database did not answer.</returns>
    private bool? TryRenew()
    {
        try
        {
            return _sql.InUnlockedTransaction(() => LeaseTable.TryRenew(_sql, _name, _holder, Length));
        }
        catch (StorageException)
        {
            return null;
        }
    }

    private void LoseOneLengthAfter(long timestamp) =>
        _lost.CancelAfter(TimeSpan.FromTicks(Math.Max(0, (Length - Stopwatch.GetElapsedTime(timestamp)).Ticks)));

    private void Close()
    {
        _sql.Dispose();
        _lost.Dispose();
        _released.Dispose();
    }
}
