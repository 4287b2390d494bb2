namespace Custodian.Hsm.Tests.Isolation;

public sealed class IsolatedContractTests(OpenIsolatedHsm fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenIsolatedHsm>
{
    [Fact]
    public void Open_Token_IsDescribed() =>
        Assert.Equal(
            new TokenDescription(SoftHsmToken.Label, fixture.Description.Serial, "SoftHSM project", "SoftHSM v2", true),
            fixture.Hsm.Token
        );

    [Fact]
    public async Task Seal_ContextPastTheFramesBound_IsRefusedAndNothingElseDisturbed()
    {
        await Assert.ThrowsAsync<ArgumentException>(async () => await Hsm.SealAsync(new byte[1], new byte[1 << 20]));

        await Hsm.ProbeAsync(CancellationToken.None);
    }
}
