namespace Custodian.Hsm.Tests.Isolation;

/// <summary>A record in an HSM, with the result that every evaluation must give.</summary>
internal sealed class KnownRecord
{
    private static readonly byte[] Aad = [7];
    private static readonly byte[] Share = [.. Enumerable.Range(1, 32).Select(i => (byte)i)];

    private readonly byte[] sealedRecord;
    private readonly byte[] point;
    private readonly byte[] expected;
    private int loaded;

    private KnownRecord(byte[] sealedRecord, byte[] point, byte[] expected) =>
        (this.sealedRecord, this.point, this.expected) = (sealedRecord, point, expected);

    internal static async Task<KnownRecord> MakeAsync(IHsm hsm)
    {
        var point = P256.NewPoint();
        var prepared = await hsm.AdmittedAsync(a => hsm.PrepareAsync(a, point, long.MaxValue, Aad));
        var adopted = await hsm.AdmittedAsync(a => hsm.AdoptAsync(a, prepared.SealedKey, 0, Aad, Share, Aad));
        return new KnownRecord(adopted.SealedRecord!, point, prepared.Evaluated);
    }

    /// <summary>Evaluates the record. Fails the test if the result is wrong.</summary>
    internal async Task EvaluateAsync(IHsm hsm)
    {
        var evaluation = await hsm.AdmittedAsync(a => hsm.EvaluateAsync(a, sealedRecord, Aad, point));
        Assert.Equal(expected, evaluation.Evaluated);
        Assert.Equal(Share, evaluation.MaskedShare);
    }

    /// <summary>Evaluates the record. Returns null, or the HSM's failure.</summary>
    internal async Task<HsmException?> TryEvaluateAsync(IHsm hsm)
    {
        try
        {
            await EvaluateAsync(hsm);
            return null;
        }
        catch (HsmException failure)
        {
            return failure;
        }
    }

    /// <summary>Evaluates the record with many callers until <paramref name="stop"/> is cancelled.</summary>
    /// <returns>How many evaluations succeeded, and all failures.</returns>
    internal async Task<(int Right, IReadOnlyList<HsmException> Failures)> LoadAsync(IHsm hsm, int callers, CancellationToken stop)
    {
        var results = await Task.WhenAll(
            Enumerable.Range(0, callers).Select(_ => Task.Run(() => CallAsync(hsm, stop), CancellationToken.None))
        );
        return (results.Sum(r => r.Right), [.. results.SelectMany(r => r.Failures)]);
    }

    /// <summary>Waits until the callers of <see cref="LoadAsync"/> get another right answer.</summary>
    internal Task UnderLoadAsync()
    {
        var before = Volatile.Read(ref loaded);
        return Eventually.HoldsAsync(() => Volatile.Read(ref loaded) > before);
    }

    private async Task<(int Right, List<HsmException> Failures)> CallAsync(IHsm hsm, CancellationToken stop)
    {
        var right = 0;
        var failures = new List<HsmException>();
        while (!stop.IsCancellationRequested)
        {
            if (await TryEvaluateAsync(hsm) is { } failure)
            {
                failures.Add(failure);

                // While no process is ready, calls fail at once. Without a pause, they would take the processors from the one that starts.
                await Task.Delay(TimeSpan.FromMilliseconds(5), TimeProvider.System, CancellationToken.None);
            }
            else
            {
                right++;
                Interlocked.Increment(ref loaded);
            }
        }
        return (right, failures);
    }
}
