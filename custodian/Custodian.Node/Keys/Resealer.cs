using Custodian.Core.Rules;

namespace Custodian.Node.Keys;

/// <summary>
/// Moves records, and after them the node's own secrets, to the newest seal key. It uses few places at the HSM and keeps to a rate, so that
/// users need not wait for it.
/// </summary>
/// <remarks>
/// Progress is not stored: whatever names an older key is still to do. A crash leaves each record under its old or its new key, both of
/// which open, and the next start continues. <see cref="ResealRule"/> keeps changes that users make meanwhile.
/// </remarks>
internal sealed class Resealer(IHsm hsm, NodeStore store, ResealPace pace, KeyMetrics metrics, ILogger logger) : IAsyncDisposable
{
    private CancellationTokenSource _cancellation = new();
    private Task _running = Task.CompletedTask;
    private uint? _target;
    private long _resealed;
    private long _failed;
    private long _leftover;

    /// <summary>Whether the database's log may hold former data. Also at the start, since a crash may have prevented the erasure.</summary>
    private volatile bool _mustErase = true;

    /// <summary>
    /// Starts moving everything to this version of the seal key, which must be the one in use. 0 stops that, and only erases former data.
    /// </summary>
    internal async Task SetTargetAsync(uint target)
    {
        if (_target == target || pace.Rate == 0)
        {
            return;
        }

        await DisposeAsync();
        _cancellation = new CancellationTokenSource();
        _target = target;
        _running = RunAsync(target, _cancellation.Token);
    }

    public async ValueTask DisposeAsync()
    {
        await _cancellation.CancelAsync();
        await _running;
        _cancellation.Dispose();
    }

    private async Task RunAsync(uint target, CancellationToken cancellation)
    {
        try
        {
            await ResealAllAsync(target, cancellation);
            await Task.Delay(pace.SecondPassDelay, TimeProvider.System, cancellation);
            await ResealAllAsync(target, cancellation);
            while (_leftover > 0)
            {
                await Task.Delay(pace.LeftoverDelay, TimeProvider.System, cancellation);
                await ResealAllAsync(target, cancellation);
            }
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The target changed, or the node stops.
        }
        catch (Exception unforeseen)
        {
            KeyLog.ResealStopped(logger, unforeseen);
        }
    }

    /// <summary>Makes one pass, and starts it again after a failure of the HSM or the database.</summary>
    private async Task ResealAllAsync(uint target, CancellationToken cancellation)
    {
        for (bool hasFailed = false; ; hasFailed = true)
        {
            try
            {
                if (target > 0)
                {
                    await ResealRecordsAsync(target, cancellation);

                    // Last, because nothing in the database opens without the key that these are under.
                    await ResealSecretsAsync(target, cancellation);
                }

                await EraseFormerDataAsync(cancellation);
                return;
            }
            catch (Exception failure) when (failure is HsmException or StorageException)
            {
                if (!hasFailed)
                {
                    KeyLog.ResealPaused(logger, failure.Message.TrimEnd('.'));
                }

                await Task.Delay(pace.RetryDelay, TimeProvider.System, cancellation);
            }
        }
    }

    private async Task ResealRecordsAsync(uint target, CancellationToken cancellation)
    {
        long left = (await store.Database.ScanAsync(KeyTables.ReadUse, cancellation)).SealedBefore(target);
        metrics.SetLeft(left);
        if (left == 0)
        {
            _leftover = 0;
            return;
        }

        string label = TokenKeys.LabelOf(KeyPurpose.Seal, target);
        KeyLog.ResealStarted(logger, left, label);
        (_resealed, _failed) = (0, 0);
        long? next = RowKeys.Lowest;
        while (
            next is { } from && await store.Database.ReadAsync(sql => KeyTables.ReadParts(sql, from), cancellation) is { Count: > 0 } page
        )
        {
            foreach (StoredPart[] batch in page.Where(p => p.SealVersion > 0 && p.SealVersion < target).Chunk(pace.AtOnce))
            {
                Task keepRate = Task.Delay(pace.TimeFor(batch.Length), TimeProvider.System, cancellation);
                await Task.WhenAll([keepRate, .. batch.Select(part => ResealRecordAsync(part, target, cancellation))]);
            }

            next = RowKeys.After(page[^1].Id);
        }

        KeyLog.ResealFinished(logger, _resealed, label);
        if (_failed > 0 && _failed != _leftover)
        {
            KeyLog.RecordsNotResealed(logger, _failed);
        }

        _leftover = _failed;
    }

    private async Task ResealRecordAsync(StoredPart part, uint target, CancellationToken cancellation)
    {
        try
        {
            byte[] context = SealedContext.OfRecord(store.Node, part.Row, part.Record);
            byte[] resealed = await SealAsync(target, admission => hsm.ResealAsync(admission, part.Part, context), cancellation);
            _mustErase = true;
            Decision<StateAnswer> decision = await store.DecidePatientlyAsync(
                part.Row,
                account => ResealRule.Decide(account, part.Record, part.Part, resealed),
                cancellation
            );
            if (decision.Change is not null)
            {
                Interlocked.Increment(ref _resealed);
                metrics.CountResealed();
            }
        }
        catch (Exception failure)
            when (failure is HsmException { Class: HsmErrorClass.Data } or StorageException { Fault: StorageFault.Tampered })
        {
            Interlocked.Increment(ref _failed);
            metrics.CountFailed();
        }
    }

    private async Task ResealSecretsAsync(uint target, CancellationToken cancellation)
    {
        byte[] former = await store.Database.ReadAsync(KeyTables.ReadSealedSecrets, cancellation);
        if (!BlobVersions.TryRead(former, out BlobVersions versions) || versions.Seal >= target)
        {
            return;
        }

        byte[] resealed = await SealAsync(target, admission => NodeSecrets.ResealAsync(hsm, admission, store.Node, former), cancellation);
        _mustErase = true;
        if (await store.Database.WriteApartAsync(sql => KeyTables.ReplaceSecrets(sql, former, resealed), cancellation))
        {
            KeyLog.SecretsResealed(logger, TokenKeys.LabelOf(KeyPurpose.Seal, target));
        }
    }

    /// <summary>
    /// Seals under the target and no other key. An HSM process may not know the target yet, or may already use a newer key that the
    /// operator has not allowed for resealing. In both cases this waits.
    /// </summary>
    private async Task<byte[]> SealAsync(uint target, Func<HsmAdmission, ValueTask<byte[]>> reseal, CancellationToken cancellation)
    {
        while (true)
        {
            using (HsmAdmission? admission = await hsm.AdmitAsync(cancellation))
            {
                if (
                    admission is not null
                    && await reseal(admission) is var resealed
                    && BlobVersions.TryRead(resealed, out BlobVersions versions)
                    && versions.Seal == target
                )
                {
                    return resealed;
                }
            }

            await Task.Delay(pace.RetryDelay, TimeProvider.System, cancellation);
        }
    }

    /// <summary>Removes former data from the database's log. A reader delays that for as long as it reads.</summary>
    private async Task EraseFormerDataAsync(CancellationToken cancellation)
    {
        while (_mustErase)
        {
            _mustErase = !await store.Database.TryEraseAsync(cancellation);
            if (_mustErase)
            {
                await Task.Delay(pace.RetryDelay, TimeProvider.System, cancellation);
            }
        }
    }
}
