using Custodian.Node.Log;
using Custodian.Node.Tests.Keys;
using Custodian.Server.Log;

namespace Custodian.Node.Tests.Witnessing;

public sealed class CheckpointSignerTests
{
    [Fact]
    public async Task Sign_AfterARotation_UsesOlderKeysOnlyForPeersAndDoesNotNeedThem()
    {
        await using SealedNode node = await SealedNode.OpenAsync();
        await node.RotateAuditAsync();

        Assert.Equal(1, await CountAsync(node, peers: 0));
        Assert.Equal(2, await CountAsync(node, peers: 1));
        node.Hsm.OlderSignFailure = new HsmException(HsmErrorClass.Fatal, 5, "C_Sign", "The key is disabled.");
        Assert.Equal(1, await CountAsync(node, peers: 1));
    }

    /// <summary>A node can ask for several signatures a second.</summary>
    [Fact]
    public async Task Sign_KeyFails_LeavesTheHsmAloneForAWhile()
    {
        await using SealedNode node = await SealedNode.OpenAsync();
        var clock = new TestClock();
        var signer = new CheckpointSigner(node.Store, node.Hsm, new LogPeers(Count: 0, AnswersNeeded: 0), clock);
        node.Hsm.SignFailure = new HsmException(HsmErrorClass.Fatal, 5, "C_Sign", "The key is disabled.");
        string? first = (await FailAsync()).Problem;
        Assert.Contains("The key is disabled", first, StringComparison.Ordinal);
        node.Hsm.SignFailure = null;

        clock.Advance(CheckpointSigner.FailurePause - TimeSpan.FromSeconds(1));
        Assert.Equal(first, (await FailAsync()).Problem);
        Assert.Equal(1, node.Hsm.Probes);

        clock.Advance(TimeSpan.FromSeconds(1));
        await signer.SignAsync("a text\n", CancellationToken.None);

        Task<LogSigningException> FailAsync() =>
            Assert.ThrowsAsync<LogSigningException>(() => signer.SignAsync("a text\n", CancellationToken.None));
    }

    /// <summary>How many audit keys sign a checkpoint.</summary>
    private static async Task<int> CountAsync(SealedNode node, int peers)
    {
        var signer = new CheckpointSigner(node.Store, node.Hsm, new LogPeers(peers, AnswersNeeded: 0), TimeProvider.System);
        SignedText signed = await signer.SignAsync("a text\n", CancellationToken.None);

        // The last signature is by the node's Ed25519 key.
        return signed.Note.Signatures.Length - 1;
    }
}
