using Custodian.Node.Tests.Storage;
using Custodian.Node.Verify;

namespace Custodian.Node.Tests.Keys;

/// <summary>If rows no longer show whose a sealed part is, the HSM decides.</summary>
public sealed class OwnPartTests
{
    [Theory]
    [InlineData("UPDATE records SET slot = 3 - slot")]
    [InlineData("UPDATE records SET account = 3 - account")]
    [InlineData("DELETE FROM records")]
    public async Task DestroyTampered_RowsOfTwoAccountsExchangedOrGone_ErasesTheRightPart(string edit)
    {
        await using SealedNode node = await SealedNode.OpenAsync();
        SealedRecord victim = await node.AddAsync(),
            other = await node.AddAsync();
        node.Tamper("PRAGMA foreign_keys = OFF; " + edit);
        OpensPart opens = new SealedPartCheck(SealedNode.Node, node.Hsm).OpensAsync;

        Destruction done = await node.Store.DestroyTamperedAsync(victim.Account, opens, notices: null, CancellationToken.None);

        Assert.Equal(1, done.Erased);
        byte[] disk = await node.ReadFileAsync();
        Assert.Equal(-1, disk.AsSpan().IndexOf(victim.Record.SealedPart.Span));
        Assert.NotEqual(-1, disk.AsSpan().IndexOf(other.Record.SealedPart.Span));
        Assert.Empty((await node.Store.ReadAsync(victim.Account)).Records);
    }
}
