using Custodian.Client;
using Custodian.Client.Transport;
using Custodian.Platform.Connecting;
using Grpc.Core;
using Polly;
using Polly.Timeout;
using Stub = Custodian.Vault.Protocol.Wire.Vault.VaultClient;

namespace Custodian.Vault.Transport;

/// <summary>One attempt of a call: the channel, the headers with the token, and the guard that ends it if nothing moves.</summary>
internal sealed record VaultCall(CallInvoker Invoker, Metadata Headers, StallGuard Guard)
{
    internal CallOptions Options => new(Headers, cancellationToken: Guard.Token);

    internal Stub Stub => new(Invoker);

    internal AsyncServerStreamingCall<DownloadPart> Read(ReadRequest request) =>
        Invoker.AsyncServerStreamingCall(DownloadPart.Read, host: null, Options, request);
}

/// <summary>
/// The connection to one vault, with the transport of custodian nodes: the same certificates, proxies and resends. Thread-safe.
/// </summary>
internal sealed class VaultConnection : IDisposable
{
    // Enough for the Change after a theft, which names every item, in an account with the most items.
    private const int MaxAnswerSize = 16 << 20;

    // .NET widens the window by itself only on a long line. With its first 64 KiB, vault and device wait for each other in turns.
    private const int Window = 1 << 20;

    private readonly VaultOptions _options;
    private readonly ServerChannel _channel;
    private readonly ResiliencePipeline _pipeline;

    internal VaultConnection(VaultOptions options)
    {
        _options = options;
        Tokens = new VaultTokens(options);
        CustodianClientOptions transport = options.Transport;
        var dialer = new NodeDialer(options.Server, DeviceNetwork.OfProcess, options.TimeProvider);
        _pipeline = NodePipeline.Create(transport);
        _channel = new(
            options.Address,
            traffic => NodeHandler.Create(dialer, options.ConnectTimeout, traffic, Window),
            MaxAnswerSize,
            options.SilenceTimeout,
            options.TimeProvider
        );
    }

    internal VaultTokens Tokens { get; }

    /// <summary>
    /// Makes a call, and repeats it after transient failures. If the vault rejects a token that was kept, the app is asked for another one:
    /// device and vault may disagree on the time.
    /// </summary>
    /// <param name="call">Makes one attempt, from the first message to the last.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">The call failed.</exception>
    /// <exception cref="OperationCanceledException">Cancelled by the caller.</exception>
    internal Task<T> CallAsync<T>(Func<VaultCall, Task<T>> call, CancellationToken cancellation) =>
        _options.Pass is null ? CallWithAnyTokenAsync(call, cancellation) : Task.FromException<T>(VaultException.OpenedWithSheet());

    /// <summary>The same for Open and Read, which the pass of a recovery sheet allows too.</summary>
    internal async Task<T> CallWithAnyTokenAsync<T>(Func<VaultCall, Task<T>> call, CancellationToken cancellation)
    {
        bool isKept = Tokens.IsKept;
        try
        {
            return await CallOnceAsync(call, cancellation).ConfigureAwait(false);
        }
        catch (VaultException rejected) when (isKept && rejected.Reason == RefusalReason.TokenRejected)
        {
            return await CallOnceAsync(call, cancellation).ConfigureAwait(false);
        }
    }

    public void Dispose() => _channel.Dispose();

    private async Task<T> CallOnceAsync<T>(Func<VaultCall, Task<T>> call, CancellationToken cancellation)
    {
        var headers = new Metadata { { "authorization", "Bearer " + await Tokens.TakeAsync(cancellation).ConfigureAwait(false) } };
        try
        {
            return await _pipeline.ExecuteAsync(attempt => AttemptAsync(call, headers, attempt), cancellation).ConfigureAwait(false);
        }
        catch (Exception failure) when (cancellation.IsCancellationRequested)
        {
            throw new OperationCanceledException(failure.Message, failure, cancellation);
        }
        catch (Exception failure) when (failure is RpcException or TimeoutRejectedException or Polly.CircuitBreaker.BrokenCircuitException)
        {
            var explained = VaultException.Of(failure, _options.TimeProvider.GetUtcNow(), Tokens.Expired);
            if (explained.Reason == RefusalReason.TokenRejected)
            {
                Tokens.Forget();
            }

            // The refusal of a key that the vault knows names a field, such as the time.
            bool isUnknownPass =
                _options.Pass is not null && explained.Outcome?.Refusal is { Reason: RefusalReason.TokenRejected, Field: null };
            throw isUnknownPass ? VaultException.PassRejected(explained) : explained;
        }
    }

    private ValueTask<T> AttemptAsync<T>(Func<VaultCall, Task<T>> call, Metadata headers, CancellationToken cancellation) =>
        new(_channel.TryAsync((invoker, guard) => call(new VaultCall(invoker, headers, guard)), cancellation));
}
