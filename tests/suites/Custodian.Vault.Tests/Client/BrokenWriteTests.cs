using Custodian.Platform.Connecting;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Transport;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;

namespace Custodian.Vault.Tests.Client;

/// <summary>An upload that cannot go on must fail at once, and not when its time for silence is over.</summary>
public sealed class BrokenWriteTests : IDisposable
{
    private readonly CancellationTokenSource _end = new();

    // It never connects: BreakingVault takes the call.
    private readonly GrpcChannel _channel = GrpcChannel.ForAddress("https://127.0.0.1");

    public void Dispose()
    {
        _end.Dispose();
        _channel.Dispose();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Send_AWriteFails_TellsThatTheConnectionIsBroken(int goodWrites)
    {
        using var ciphertext = new MemoryStream(new byte[100]);

        RpcException broken = await Assert.ThrowsAsync<RpcException>(() => SendAsync(ciphertext, new BreakingVault(goodWrites)));

        Assert.Equal(StatusCode.Unavailable, broken.StatusCode);
    }

    [Fact]
    public async Task Send_CiphertextCannotBeRead_TellsTheErrorOfTheDisk()
    {
        using var ciphertext = new UnreadableStream();

        await Assert.ThrowsAsync<IOException>(() => SendAsync(ciphertext, new BreakingVault(int.MaxValue)));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Send_AWriteNeverEnds_EndsWithItsGuard(int goodWrites)
    {
        using var ciphertext = new MemoryStream(new byte[100]);
        Task sending = SendAsync(ciphertext, new BreakingVault(goodWrites) { BadWrite = () => new TaskCompletionSource().Task });

        await _end.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => sending);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Send_TheVaultAnswersDuringAWriteThatNeverEnds_GivesTheAnswer(int goodWrites)
    {
        using var ciphertext = new MemoryStream(new byte[100]);
        var vault = new BreakingVault(goodWrites) { BadWrite = () => new TaskCompletionSource().Task };
        Task<ulong> sending = SendAsync(ciphertext, vault);

        vault.Answer(received: 60);

        Assert.Equal(60UL, await sending);
    }

    private async Task<ulong> SendAsync(Stream ciphertext, BreakingVault vault)
    {
        using var guard = new StallGuard(Timeout.InfiniteTimeSpan, TimeProvider.System, _end.Token);
        var call = new VaultCall(_channel.Intercept(vault), [], guard);
        return await Transfer.SendAsync(call, new UploadStart(), ciphertext, progress: null).WaitAsync(Patience.Limit);
    }

    /// <summary>Fails a write, and holds the response back until the request has ended.</summary>
    private sealed class BreakingVault(int goodWrites) : Interceptor, IClientStreamWriter<UploadRequest>
    {
        private readonly TaskCompletionSource<UploadResponse> _response = new();

        public WriteOptions? WriteOptions { get; set; }

        internal Func<Task> BadWrite { get; init; } = () => Task.FromException(new IOException());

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

        internal void Answer(ulong received) => _response.SetResult(new UploadResponse { Received = received });

        public Task WriteAsync(UploadRequest message) => goodWrites-- > 0 ? Task.CompletedTask : BadWrite();

        public Task CompleteAsync()
        {
            _response.TrySetException(new RpcException(new Status(StatusCode.Unavailable, "the connection broke")));
            return Task.CompletedTask;
        }
    }

    private sealed class UnreadableStream : MemoryStream
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            throw new IOException("input/output error");
    }
}
