namespace Custodian.Hsm.Tests;

public sealed class SoftHsmContractTests(OpenSoftHsm fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenSoftHsm>
{
    [Fact]
    public void Open_Token_IsFoundByLabel()
    {
        Assert.Equal(SoftHsmToken.Label, fixture.Hsm.Token.Label);
        Assert.Equal(fixture.Description.Serial, fixture.Hsm.Token.Serial);
    }
}
