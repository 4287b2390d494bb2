namespace Custodian.Hsm.Tests.Nss;

public sealed class NssInMemoryContractTests(OpenNssInMemory fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenNssInMemory>;
