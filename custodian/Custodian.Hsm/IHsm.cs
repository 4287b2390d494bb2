namespace Custodian.Hsm;

/// <summary>The operations of a node's HSM (protocol.md sections 6 and 11). Thread-safe.</summary>
/// <remarks>
/// <para>A record's key k never leaves the module in the clear. The module makes it, and gives it out only wrapped with the token's wrap
/// key. Each blob below contains that wrapping, sealed with AES-256-GCM and the token's seal key.</para>
/// <para>At a node that evaluates in memory (<see cref="EvaluationMode.Memory"/>), the module's random generator draws k. It is stored only
/// sealed with the token's seal key, and is in the clear in the module's process while it is used.</para>
/// <para>Keys have versions. The newest authorised keys seal new data; without one, no data can be sealed. A blob names the versions that
/// it was sealed with, and opens with these, authorised or not. If the token lacks such a version, the failure has class <see
/// cref="HsmErrorClass.Data"/> and is <see cref="HsmException.IsOfMissingKey"/>.</para>
/// <para>A running operation cannot be cancelled. The caller must know its outcome, because a charge is refunded only if the HSM reported a
/// failure. Every operation throws an <see cref="HsmException"/> if the HSM fails.</para>
/// <para><c>aad</c> is the caller's context, of any length. It must be unambiguous. A blob opens only with the aad that it was sealed with,
/// and only for its own purpose: a prepared key does not open as a record, nor as a secret of <see cref="SealAsync"/>.</para>
/// </remarks>
internal interface IHsm : IAsyncDisposable
{
    /// <summary>Reserves a place for one operation. Disposing the admission gives the place back.</summary>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>Null if no place became free in time. Then the caller answers OVERLOADED, and nothing was charged.</returns>
    /// <exception cref="OperationCanceledException">The wait was cancelled.</exception>
    ValueTask<HsmAdmission?> AdmitAsync(HsmTurn turn, CancellationToken cancellationToken);

    /// <summary>The same with the highest priority.</summary>
    ValueTask<HsmAdmission?> AdmitAsync(CancellationToken cancellationToken);

    /// <summary>Makes a new P-256 key k and evaluates it at a point. Nothing stays in the HSM.</summary>
    /// <param name="point">65 bytes, 04 || X || Y, already checked to be on the curve.</param>
    /// <param name="expiresUnixMs">The Unix time in milliseconds from which <see cref="AdoptAsync"/> refuses the sealed key.</param>
    /// <param name="aad">The context that <see cref="AdoptAsync"/> must name again.</param>
    ValueTask<PreparedKey> PrepareAsync(HsmAdmission admission, ReadOnlyMemory<byte> point, long expiresUnixMs, ReadOnlyMemory<byte> aad);

    /// <summary>
    /// Opens a sealed key, and seals it together with the masked share as the secret part of the stored record. Before that, it checks that
    /// the wrap key unwraps it; in memory, nothing is wrapped.
    /// </summary>
    /// <param name="sealedKey">The bytes that the client sent back as the answer of <see cref="PrepareAsync"/>. They can be
    /// anything.</param>
    /// <param name="nowUnixMs">The present time, to compare with the key's expiry.</param>
    /// <param name="prepareAad">The context of <see cref="PrepareAsync"/>.</param>
    /// <param name="maskedShare">32 bytes.</param>
    /// <param name="recordAad">The context that <see cref="EvaluateAsync"/> must name.</param>
    /// <returns>A refusal is a value. Only a failing HSM causes an exception.</returns>
    ValueTask<AdoptedKey> AdoptAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> sealedKey,
        long nowUnixMs,
        ReadOnlyMemory<byte> prepareAad,
        ReadOnlyMemory<byte> maskedShare,
        ReadOnlyMemory<byte> recordAad
    );

    /// <summary>Evaluates a record's key at a point. This takes one open, one unwrap and one derive; in memory one open.</summary>
    /// <param name="sealedRecord">A blob that <see cref="AdoptAsync"/> made.</param>
    /// <param name="aad">The context that it was sealed with.</param>
    /// <param name="point">65 bytes, 04 || X || Y, already checked to be on the curve.</param>
    /// <exception cref="HsmException">The record does not open with this aad: class <see cref="HsmErrorClass.Data"/>.</exception>
    ValueTask<Evaluation> EvaluateAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> sealedRecord,
        ReadOnlyMemory<byte> aad,
        ReadOnlyMemory<byte> point
    );

    /// <summary>
    /// Seals a record's secret part, or one of the node's own secrets, again with the newest seal key. The content stays in the HSM's
    /// process. A record's key stays wrapped with its wrap key.
    /// </summary>
    /// <param name="sealedBlob">A blob that <see cref="AdoptAsync"/>, <see cref="SealAsync"/> or this method made.</param>
    /// <param name="aad">The context that it was sealed with. The new blob has the same.</param>
    /// <returns>The new blob, which was opened once as a check. The same bytes if they have the newest key already.</returns>
    /// <exception cref="HsmException">The blob does not open with this aad: class <see cref="HsmErrorClass.Data"/>.</exception>
    ValueTask<byte[]> ResealAsync(HsmAdmission admission, ReadOnlyMemory<byte> sealedBlob, ReadOnlyMemory<byte> aad);

    /// <summary>Seals one of the node's own secrets. Needs no admission.</summary>
    /// <param name="plaintext">0 to 65536 bytes.</param>
    /// <param name="aad">The context that <see cref="OpenAsync"/> must name.</param>
    ValueTask<byte[]> SealAsync(ReadOnlyMemory<byte> plaintext, ReadOnlyMemory<byte> aad);

    /// <summary>Opens a blob of <see cref="SealAsync"/>. The returned array is pinned, and the caller zeroes it.</summary>
    /// <param name="aad">The context that it was sealed with.</param>
    /// <exception cref="HsmException">The blob does not open with this aad: class <see cref="HsmErrorClass.Data"/>.</exception>
    ValueTask<byte[]> OpenAsync(ReadOnlyMemory<byte> sealedBlob, ReadOnlyMemory<byte> aad);

    /// <summary>Signs with an audit key of the token: ECDSA P-256 over SHA-256 of the message.</summary>
    /// <param name="message">The message, not its digest.</param>
    /// <param name="version">An authorised version of the key; 0 for the newest.</param>
    /// <returns>The signature and the version of its key. Keep the version with the signature.</returns>
    /// <exception cref="HsmException">One possible reason is that the token has no such version; see <see
    /// cref="HsmException.IsOfMissingKey"/>.</exception>
    ValueTask<HsmSignature> SignAsync(ReadOnlyMemory<byte> message, uint version = 0);

    /// <summary>
    /// Reads which keys the token has now, and seals new data with the newest authorised ones from then on. Operators make and retire keys
    /// in other processes. Running operations are not disturbed.
    /// </summary>
    /// <param name="authorised">The keys that may seal new data from now on; null to keep the present ones.</param>
    /// <exception cref="HsmException">For one purpose, the token has no usable key of the list, or two that cannot be distinguished. Or the
    /// token cannot be read. The HSM continues with its present keys.</exception>
    ValueTask<KeyInventory> RefreshKeysAsync(IReadOnlyList<TokenKey>? authorised = null);

    /// <summary>
    /// The health check. It seals and opens a canary with the newest seal key in the token, and makes, wraps, unwraps and evaluates a
    /// throw-away record key. So it tries everything that a call needs. In memory, nothing is wrapped.
    /// </summary>
    /// <param name="cancellationToken">Ends the wait for the answer. The canary itself runs on.</param>
    /// <exception cref="HsmException">The HSM cannot be used now.</exception>
    ValueTask ProbeAsync(CancellationToken cancellationToken);
}
