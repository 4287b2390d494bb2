namespace Custodian.Hsm.Tests.Kms;

[Trait("Stage", "hsm-rest")]
public sealed class KmsContractTests(OpenKms fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenKms>
{
    protected override int LongestSecret => 4095;
}

[Trait("Stage", "hsm-rest")]
public sealed class IsolatedKmsContractTests(OpenIsolatedKms fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenIsolatedKms>
{
    protected override int LongestSecret => 4095;
}

[Trait("Stage", "hsm-rest")]
public sealed class KmsKeyVersionTests(OpenKms fixture) : SealAndAuditVersionContract(fixture.Hsm), IClassFixture<OpenKms>
{
    [Fact]
    public Task Evaluate_VersionThatKmsNeverHad_IsDataAndNothingElseIsDisturbed() => AssertUnknownVersionIsDataAsync(4, isOfSealKey: true);

    private protected override async Task<TokenKey> MakeAsync(KeyPurpose purpose, uint version) =>
        (await TokenKeys.RotateAsync(fixture.Account.Options, purpose, version - 1, CancellationToken.None)).Key;

    private protected override Task DestroyAsync(TokenKey key) =>
        TokenKeys.RetireAsync(fixture.Account.Options with { Authorised = Authorised }, key, CancellationToken.None);
}
