using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Transport;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;

namespace Custodian.Vault.Tests.Client;

/// <summary>An upload that cannot go on must fail at once, and not when its time for silence is over.</summary>
public sealed class BrokenWriteTests : IDisposable
{
    private readonly StallGuard _guard = new(Timeout.InfiniteTimeSpan, TimeProvider.System, CancellationToken.None);

    // It never connects: BreakingVault takes the call.
    private readonly GrpcChannel _channel = GrpcChannel.ForAddress("https://127.0.0.1");

    public void Dispose()
    {
        _guard.Dispose();
        _channel.Dispose();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Send_AWriteFails_TellsThatTheConnectionIsBroken(int goodWrites)
    {
        using var ciphertext = new MemoryStream(new byte[100]);

        RpcException broken = await Assert.ThrowsAsync<RpcException>(() => SendAsync(ciphertext, goodWrites));

        Assert.Equal(StatusCode.Unavailable, broken.StatusCode);
    }

    [Fact]
    public async Task Send_CiphertextCannotBeRead_TellsTheErrorOfTheDisk()
    {
        using var ciphertext = new UnreadableStream();

        await Assert.ThrowsAsync<IOException>(() => SendAsync(ciphertext, goodWrites: int.MaxValue));
    }

    private Task<ulong> SendAsync(Stream ciphertext, int goodWrites) =>
        Transfer
            .SendAsync(
                new VaultCall(_channel.Intercept(new BreakingVault(goodWrites)), [], _guard),
                new UploadStart(),
                ciphertext,
                progress: null
            )
            .WaitAsync(Patience.Limit);

    /// <summary>Fails a write, and holds the response back until the request has ended.</summary>
    private sealed class BreakingVault(int goodWrites) : Interceptor, IClientStreamWriter<UploadRequest>
    {
        private readonly TaskCompletionSource<UploadResponse> _response = new();

        public WriteOptions? WriteOptions { get; set; }

        public override AsyncClientStreamingCall<TRequest, TResponse> AsyncClientStreamingCall<TRequest, TResponse>(
            ClientInterceptorContext<TRequest, TResponse> context,
            AsyncClientStreamingCallContinuation<TRequest, TResponse> continuation
        ) =>
            new(
                (IClientStreamWriter<TRequest>)(object)this,
                (Task<TResponse>)(Task)_response.Task,
                Task.FromResult(Metadata.Empty),
                () => Status.DefaultCancelled,
                () => Metadata.Empty,
                () => { }
            );

        public Task WriteAsync(UploadRequest message) => goodWrites-- > 0 ? Task.CompletedTask : Task.FromException(new IOException());

        public Task CompleteAsync()
        {
            _response.SetException(new RpcException(new Status(StatusCode.Unavailable, "the connection broke")));
            return Task.CompletedTask;
        }
    }

    private sealed class UnreadableStream : MemoryStream
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            throw new IOException("input/output error");
    }
}
