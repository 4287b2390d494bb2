namespace Custodian.Hsm.Tests.Vendors;

public sealed class OpenCloudHsm() : OpenVendor(VendorToken.CloudHsm, EvaluationMode.Memory);

public sealed class OpenLuna() : OpenVendor(VendorToken.Luna, EvaluationMode.Memory);

public sealed class OpenLunaFips() : OpenVendor(VendorToken.LunaFips, EvaluationMode.Memory);

public sealed class OpenLunaExport() : OpenVendor(VendorToken.LunaExport, EvaluationMode.Hsm);

public sealed class OpenNShield() : OpenVendor(VendorToken.NShield, EvaluationMode.Hsm);

public sealed class CloudHsmContractTests(OpenCloudHsm fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenCloudHsm>
{
    protected override int LongestSecret => 16384;
}

public sealed class LunaContractTests(OpenLuna fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenLuna>;

public sealed class LunaFipsContractTests(OpenLunaFips fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenLunaFips>;

public sealed class LunaExportContractTests(OpenLunaExport fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenLunaExport>;

public sealed class NShieldContractTests(OpenNShield fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenNShield>;
