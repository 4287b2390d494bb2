using Custodian.Hsm.Tests.Isolation;

namespace Custodian.Hsm.Tests;

/// <summary>The token's directory disappears while a node runs. With SoftHSM, this is the way to simulate a lost HSM.</summary>
public sealed class VanishedTokenTests : IDisposable
{
    private readonly SoftHsmToken token = new();

    private string Away => token.SoftHsm.Tokens + ".away";

    public void Dispose() => token.Dispose();

    [Fact]
    public async Task Probe_TokenGone_FailsUntilReopened()
    {
        await token.CreateKeysAsync();
        var hsm = await LocalHsm.OpenAsync(token.Options(), CancellationToken.None);
        var record = await KnownRecord.MakeAsync(hsm);
        Directory.Move(token.SoftHsm.Tokens, Away);

        Assert.Equal(HsmErrorClass.Fatal, (await ProbeFailureAsync(hsm)).Class);
        Assert.Equal(HsmErrorClass.Fatal, (await record.TryEvaluateAsync(hsm))?.Class);

        // SoftHSM does not recover when the directory is back. It must be initialised again.
        Directory.Move(Away, token.SoftHsm.Tokens);
        await ProbeFailureAsync(hsm);
        await hsm.DisposeAsync();
        await using var again = await LocalHsm.OpenAsync(token.Options(), CancellationToken.None);
        await again.ProbeAsync(CancellationToken.None);
        await record.EvaluateAsync(again);
    }

    [Fact]
    public async Task Open_TokenGone_IsFatal()
    {
        await token.CreateKeysAsync();
        Directory.Move(token.SoftHsm.Tokens, Away);

        var failure = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(token.Options(), CancellationToken.None));

        Assert.Equal(HsmErrorClass.Fatal, failure.Class);
        Assert.Equal("C_Initialize", failure.Function);
    }

    private static Task<HsmException> ProbeFailureAsync(LocalHsm hsm) =>
        Assert.ThrowsAsync<HsmException>(async () => await hsm.ProbeAsync(CancellationToken.None));
}
