using System.Collections.Concurrent;
using Custodian.Node.Log;
using Custodian.Node.Tests.Keys;
using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Witnessing;

/// <summary>A TPM is slow, so checkpoints leave most of its time to users.</summary>
public sealed class CheckpointRestTests
{
    private static readonly LogPeers NoPeers = new(Count: 0, AnswersNeeded: 0);

    [Theory]
    [InlineData(true, 10, 90)]
    [InlineData(true, 400, 3600)]
    [InlineData(true, 3000, 5000)]
    [InlineData(false, 400, 0)]
    public async Task Rest_AfterASignature_IsNineTimesAsLongOnATpmUpToFiveSeconds(bool isOnTpm, int signingMs, int restMs)
    {
        await using SealedNode node = await SealedNode.OpenAsync();

        // The signer reads the clock before and after it signs, and each reading moves this one.
        var clock = new TestClock { AutoAdvanceAmount = TimeSpan.FromMilliseconds(signingMs) };
        var signer = new CheckpointSigner(node.Store, node.Hsm, NoPeers, clock) { IsOnTpm = isOnTpm };
        Assert.Equal(TimeSpan.Zero, signer.Rest);

        await signer.SignAsync("a text\n", CancellationToken.None);
        Assert.Equal(TimeSpan.FromMilliseconds(restMs), signer.Rest);

        // Only the last signature counts.
        clock.AutoAdvanceAmount = TimeSpan.Zero;
        await signer.SignAsync("a text\n", CancellationToken.None);
        Assert.Equal(TimeSpan.Zero, signer.Rest);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(3, 3)]
    public async Task Loop_LogGrowsDuringTheRest_SignsAtTheFirstTickAfterIt(int restSeconds, int signedAtSecond)
    {
        await using SealedNode node = await SealedNode.OpenAsync();
        var clock = new TestClock();
        using var loggers = new LoggerFactory([node.Log]);
        using var log = new OwnLog(node.Store, NoPeers, clock);
        var signer = new RestingSigner(
            new CheckpointSigner(node.Store, node.Hsm, NoPeers, clock),
            TimeSpan.FromSeconds(restSeconds),
            clock
        );
        await node.AddAsync();
        await using CheckpointLoop loop = new CheckpointLoop(
            node.Store,
            log,
            signer,
            Leadership.Sole,
            clock,
            loggers.CreateLogger<CheckpointLoop>()
        ).Started();
        await Eventually.HoldsAsync(() => loop.Newest is not null);
        long firstSize = loop.Newest!.Checkpoint.Size;

        await node.AddAsync();
        for (int second = 1; second <= signedAtSecond; second++)
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            await Eventually.HoldsAsync(() => signer.RestReadings == second || signer.SignedAt.Count > 1);
        }

        await Eventually.HoldsAsync(() => loop.Newest!.Checkpoint.Size > firstSize);
        Assert.Equal([TimeSpan.Zero, TimeSpan.FromSeconds(signedAtSecond)], signer.SignedAt);
    }

    /// <summary>A signer with a fixed rest. The loop reads that once for each tick, so a test can wait until a tick was handled.</summary>
    private sealed class RestingSigner(ILogSigner inner, TimeSpan rest, TimeProvider time) : ILogSigner
    {
        private readonly long _started = time.GetTimestamp();
        private int _restReadings;

        public NodeId Server => inner.Server;

        public TimeSpan Rest
        {
            get
            {
                Interlocked.Increment(ref _restReadings);
                return rest;
            }
        }

        internal int RestReadings => Volatile.Read(ref _restReadings);

        internal ConcurrentQueue<TimeSpan> SignedAt { get; } = [];

        public Task<SignedText> SignAsync(string text, CancellationToken cancellation)
        {
            SignedAt.Enqueue(time.GetElapsedTime(_started));
            return inner.SignAsync(text, cancellation);
        }

        public Task<bool> HasSignedAsync(SignedNote note, CancellationToken cancellation) => inner.HasSignedAsync(note, cancellation);

        public Task NoteAcceptedAsync(NodeId peer, uint version, CancellationToken cancellation) =>
            inner.NoteAcceptedAsync(peer, version, cancellation);
    }
}
