using Custodian.Hsm.Operations;

namespace Custodian.Hsm;

/// <summary>The common part of all HSMs: it checks arguments and admissions, and refuses calls after the end.</summary>
internal abstract class Hsm(HsmOptions options) : IHsm
{
    private readonly AdmissionGate gate = new(options);
    private int disposed;

    public ValueTask<HsmAdmission?> AdmitAsync(CancellationToken cancellationToken) => AdmitAsync(default, cancellationToken);

    public virtual ValueTask<HsmAdmission?> AdmitAsync(HsmTurn turn, CancellationToken cancellationToken)
    {
        RequireOpen();
        return gate.EnterAsync(this, turn, cancellationToken);
    }

    public ValueTask<PreparedKey> PrepareAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> point,
        long expiresUnixMs,
        ReadOnlyMemory<byte> aad
    )
    {
        OperationRules.RequirePoint(point);
        return RunAsync(admission, new PrepareOperation(point, expiresUnixMs, aad));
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
        OperationRules.RequireMaskedShare(maskedShare);
        return RunAsync(admission, new AdoptOperation(sealedKey, nowUnixMs, prepareAad, maskedShare, recordAad));
    }

    public ValueTask<Evaluation> EvaluateAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> sealedRecord,
        ReadOnlyMemory<byte> aad,
        ReadOnlyMemory<byte> point
    )
    {
        OperationRules.RequirePoint(point);
        return RunAsync(admission, new EvaluateOperation(sealedRecord, aad, point));
    }

    public ValueTask<byte[]> ResealAsync(HsmAdmission admission, ReadOnlyMemory<byte> sealedBlob, ReadOnlyMemory<byte> aad) =>
        RunAsync(admission, new ResealOperation(sealedBlob, aad));

    public ValueTask<byte[]> SealAsync(ReadOnlyMemory<byte> plaintext, ReadOnlyMemory<byte> aad)
    {
        OperationRules.RequirePlaintext(plaintext);
        return new(RunAsync(new SealOperation(plaintext, aad)));
    }

    public ValueTask<byte[]> OpenAsync(ReadOnlyMemory<byte> sealedBlob, ReadOnlyMemory<byte> aad) =>
        new(RunAsync(new OpenOperation(sealedBlob, aad)));

    public ValueTask<HsmSignature> SignAsync(ReadOnlyMemory<byte> message, uint version = 0) =>
        new(RunAsync(new SignOperation(message, version)));

    public virtual ValueTask<KeyInventory> RefreshKeysAsync(IReadOnlyList<TokenKey>? authorised = null) =>
        new(RunAsync(new RefreshOperation(authorised)));

    public ValueTask ProbeAsync(CancellationToken cancellationToken) => new(RunAsync(new ProbeOperation()).WaitAsync(cancellationToken));

    /// <summary>Finishes the running operations, and lets go of the token.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref disposed, 1) != 0)
        {
            return;
        }
        gate.Close();
        await CloseAsync().ConfigureAwait(false);
    }

    /// <exception cref="ObjectDisposedException">This object was disposed.</exception>
    protected void RequireOpen() => ObjectDisposedException.ThrowIf(Volatile.Read(ref disposed) != 0, this);

    /// <summary>Starts an operation with arguments that are in order.</summary>
    protected abstract Task<T> StartAsync<T>(HsmOperation<T> operation);

    protected abstract ValueTask CloseAsync();

    private async ValueTask<T> RunAsync<T>(HsmAdmission admission, HsmOperation<T> operation)
    {
        admission.Begin(this);
        try
        {
            return await RunAsync(operation).ConfigureAwait(false);
        }
        finally
        {
            admission.End();
        }
    }

    private Task<T> RunAsync<T>(HsmOperation<T> operation)
    {
        RequireOpen();
        return StartAsync(operation);
    }
}
