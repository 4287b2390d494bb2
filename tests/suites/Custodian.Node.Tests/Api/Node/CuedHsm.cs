namespace Custodian.Node.Tests.Api.Node;

/// <summary>The real HSM. Tests can make it fail, hang or be full, as an HSM behind a network may be.</summary>
internal sealed class CuedHsm(IHsm inner) : IHsm
{
    private Exception? _failure;
    private Stall? _admission;
    private Stall? _evaluation;
    private Stall? _refresh;
    private int _places = int.MaxValue;

    /// <summary>
    /// The latest results of <see cref="PrepareAsync"/> and <see cref="EvaluateAsync"/>. These are the original arrays, so that tests can
    /// see whether they were zeroed.
    /// </summary>
    internal IReadOnlyList<byte[]> LatestSecrets { get; private set; } = [];

    private int _admissions;

    /// <summary>How many times a place was requested.</summary>
    internal int Admissions => _admissions;

    private int _probes;

    /// <summary>How many times the HSM was tested.</summary>
    internal int Probes => _probes;

    private int _refreshes;

    /// <summary>How many times the keys were refreshed.</summary>
    internal int Refreshes => _refreshes;

    /// <summary>The exception of every signature; null for none.</summary>
    internal Exception? SignFailure { get; set; }

    /// <summary>The exception of every signature with an older key; null for none.</summary>
    internal Exception? OlderSignFailure { get; set; }

    /// <summary>Whether no place is free.</summary>
    internal bool IsFull { get; set; }

    /// <summary>Runs before each refresh of the keys.</summary>
    internal Action? OnRefresh { get; set; }

    /// <summary>Makes the next operation throw this exception. The HSM does nothing.</summary>
    internal void FailNext(Exception failure) => _failure = failure;

    /// <summary>Grants only this many more places. Null lifts that limit.</summary>
    internal void GrantOnly(int? places) => Volatile.Write(ref _places, places ?? int.MaxValue);

    /// <summary>Makes the result of the next refresh of the keys wait until it is released.</summary>
    internal Stall StallRefresh() => _refresh = new Stall();

    /// <summary>Makes the next admission wait until it is released or cancelled.</summary>
    internal Stall StallAdmission() => _admission = new Stall();

    /// <summary>Makes the next evaluation wait until it is released.</summary>
    internal Stall StallEvaluation() => _evaluation = new Stall();

    /// <summary>The priority of the latest request for a place.</summary>
    internal HsmTurn LatestTurn { get; private set; }

    public ValueTask<HsmAdmission?> AdmitAsync(CancellationToken cancellationToken) => AdmitAsync(default, cancellationToken);

    public async ValueTask<HsmAdmission?> AdmitAsync(HsmTurn turn, CancellationToken cancellationToken)
    {
        LatestTurn = turn;
        Interlocked.Increment(ref _admissions);
        if (Interlocked.Exchange(ref _admission, null) is { } stall)
        {
            await stall.PassAsync(cancellationToken);
        }

        return IsFull || Interlocked.Decrement(ref _places) < 0 ? null : await inner.AdmitAsync(turn, cancellationToken);
    }

    public async ValueTask<PreparedKey> PrepareAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> point,
        long expiresUnixMs,
        ReadOnlyMemory<byte> aad
    )
    {
        ThrowOnCue();
        PreparedKey prepared = await inner.PrepareAsync(admission, point, expiresUnixMs, aad);
        LatestSecrets = [prepared.Evaluated];
        return prepared;
    }

    public ValueTask<AdoptedKey> AdoptAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> sealedKey,
        long nowUnixMs,
        ReadOnlyMemory<byte> prepareAad,
        ReadOnlyMemory<byte> maskedShare,
        ReadOnlyMemory<byte> recordAad
    )
    {
        ThrowOnCue();
        return inner.AdoptAsync(admission, sealedKey, nowUnixMs, prepareAad, maskedShare, recordAad);
    }

    public async ValueTask<Evaluation> EvaluateAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> sealedRecord,
        ReadOnlyMemory<byte> aad,
        ReadOnlyMemory<byte> point
    )
    {
        if (Interlocked.Exchange(ref _evaluation, null) is { } stall)
        {
            await stall.PassAsync(CancellationToken.None);
        }

        ThrowOnCue();
        Evaluation evaluation = await inner.EvaluateAsync(admission, sealedRecord, aad, point);
        LatestSecrets = [evaluation.Evaluated, evaluation.MaskedShare];
        return evaluation;
    }

    public ValueTask<byte[]> SealAsync(ReadOnlyMemory<byte> plaintext, ReadOnlyMemory<byte> aad) => inner.SealAsync(plaintext, aad);

    public ValueTask<byte[]> OpenAsync(ReadOnlyMemory<byte> sealedBlob, ReadOnlyMemory<byte> aad) => inner.OpenAsync(sealedBlob, aad);

    public ValueTask<byte[]> ResealAsync(HsmAdmission admission, ReadOnlyMemory<byte> sealedBlob, ReadOnlyMemory<byte> aad)
    {
        ThrowOnCue();
        return inner.ResealAsync(admission, sealedBlob, aad);
    }

    public ValueTask<HsmSignature> SignAsync(ReadOnlyMemory<byte> message, uint version = 0) =>
        (SignFailure ?? (version == 0 ? null : OlderSignFailure)) is { } failure ? throw failure : inner.SignAsync(message, version);

    public async ValueTask<KeyInventory> RefreshKeysAsync(IReadOnlyList<TokenKey>? authorised = null)
    {
        Interlocked.Increment(ref _refreshes);
        OnRefresh?.Invoke();
        KeyInventory keys = await inner.RefreshKeysAsync(authorised);
        if (Interlocked.Exchange(ref _refresh, null) is { } stall)
        {
            await stall.PassAsync(CancellationToken.None);
        }

        return keys;
    }

    public ValueTask ProbeAsync(CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _probes);
        return inner.ProbeAsync(cancellationToken);
    }

    public ValueTask DisposeAsync() => inner.DisposeAsync();

    private void ThrowOnCue()
    {
        if (Interlocked.Exchange(ref _failure, null) is { } failure)
        {
            throw failure;
        }
    }
}

/// <summary>A point at which an operation waits for the test.</summary>
internal sealed class Stall
{
    private readonly TaskCompletionSource _reached = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _go = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the operation has reached this point.</summary>
    internal Task Reached => _reached.Task.WaitAsync(Patience.Limit);

    internal void LetGo() => _go.SetResult();

    internal async Task PassAsync(CancellationToken cancellationToken)
    {
        _reached.SetResult();
        await _go.Task.WaitAsync(cancellationToken);
    }
}
