using Custodian.Client.Operations;
using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <summary>
/// Keeps a user's key with a service's own nodes, where a login is enough (keys.md section 1). <b>The service, and anybody who logs in as
/// the user, can get the key.</b> Say that to the user. Thread-safe.
/// </summary>
/// <remarks>
/// No method takes a secret: the service could guess it without limit. Never pass a set of custodians, because each recovery and each
/// deletion would cost the user an attempt there.
/// </remarks>
public sealed class ServiceCustody : IAsyncDisposable
{
    private static readonly StretchingCost s_cheapest = new(19456, 1, 1);

    private readonly CustodianClient _client;

    /// <summary>Builds a client. Nothing is connected before the first call.</summary>
    /// <param name="service">The service's nodes.</param>
    /// <param name="options">As for a <see cref="CustodianClient"/>. The options for secrets, stretching and attempts have no effect.</param>
    /// <exception cref="ArgumentException">An option is missing or out of range.</exception>
    public ServiceCustody(CustodianSet service, CustodianClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(service);
        ArgumentNullException.ThrowIfNull(options);
        CustodianClientOptions own = options.Checked();
        own.Stretching = s_cheapest;
        own.MaxAttempts = Limits.MaxAttempts;
        own.TryOlderRecords = true;
        _client = new CustodianClient(new ClientCore(service, own) { IsOfService = true });
    }

    /// <summary>Takes over a client that was made from <see cref="Client"/>.</summary>
    internal ServiceCustody(CustodianClient client) => _client = client;

    /// <summary>The client of the service's nodes. It takes the public secret.</summary>
    internal CustodianClient Client => _client;

    /// <inheritdoc cref="CustodianClient.DescribeAsync"/>
    public Task<AccountDescription> DescribeAsync(IProgress<CustodyProgress>? progress = null, CancellationToken cancellation = default) =>
        _client.DescribeAsync(progress, cancellation);

    /// <summary>Keeps a key for a user who has none with this service.</summary>
    /// <param name="key">The key, any bytes, 1 to about 63 KiB. Copied before this returns.</param>
    /// <param name="progress">Told about each step; may be called from any thread.</param>
    /// <param name="cancellation">Cancels, as for <see cref="CustodianClient.EnrollAsync"/>.</param>
    /// <returns>The record, for the caller to dispose.</returns>
    /// <exception cref="AlreadyEnrolledException">The user has a record already. Recover it: that also ends an interrupted enrolment.</exception>
    /// <exception cref="EnrollmentRefusedException">Not enough nodes stored the record.</exception>
    /// <exception cref="TokenRejectedException">The tokens are not taken.</exception>
    public Task<EnrollResult> EnrollAsync(
        ReadOnlySpan<byte> key,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _client.EnrollAsync(key, NewSecret.Public, options: null, progress, cancellation);

    /// <summary>
    /// Gets the key. An interrupted change can leave several. If <see cref="RecoverResult.PrivateKey"/> does not open the user's vault, try
    /// each of <see cref="RecoverResult.OtherKeys"/>.
    /// </summary>
    /// <param name="progress">Told about each step; may be called from any thread.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The key, for the caller to dispose.</returns>
    /// <exception cref="RecordNotFoundException">The service keeps no key. The user may have moved up.</exception>
    /// <exception cref="WrongSecretException">The record has a secret: it is no record of a service.</exception>
    /// <exception cref="LockedException">Somebody with the user's login has made wrong attempts.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered.</exception>
    /// <exception cref="TokenRejectedException">The tokens are not taken.</exception>
    public Task<RecoverResult> RecoverAsync(IProgress<CustodyProgress>? progress = null, CancellationToken cancellation = default) =>
        _client.RecoverAsync(NewSecret.Public, progress, cancellation);

    /// <summary>Destroys every key that the service keeps for the user. A vault that only these keys open is lost.</summary>
    /// <param name="progress">Told about each step; may be called from any thread.</param>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    /// <inheritdoc cref="RecoverAsync" path="/exception"/>
    public Task<DeleteResult> DeleteAsync(IProgress<CustodyProgress>? progress = null, CancellationToken cancellation = default) =>
        _client.DeleteAsync(NewSecret.Public, progress, cancellation);

    /// <inheritdoc cref="CustodianClient.DisposeAsync"/>
    public ValueTask DisposeAsync() => _client.DisposeAsync();
}
