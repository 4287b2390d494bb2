using Custodian.Hsm.Tests.Isolation;

namespace Custodian.Hsm.Tests.Tpm;

/// <summary>A TPM with keys, opened in this process. One test class shares it.</summary>
public class OpenTpm : TpmMachine
{
    internal IHsm Hsm { get; private set; } = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        Hsm = await MakeHsmAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        await Hsm.DisposeAsync();
        await base.DisposeAsync();
    }

    private protected virtual async Task<IHsm> MakeHsmAsync()
    {
        await CreateKeysAsync();
        return await OpenAsync();
    }
}

/// <summary>The other way to use a TPM: it has made its parents itself, and a process of its own holds it.</summary>
public sealed class OpenIsolatedTpm : OpenTpm
{
    private protected override async Task<IHsm> MakeHsmAsync()
    {
        await CreateKeysAsync(hasClone: false);
        var host = new HostProgram(Path.ChangeExtension(typeof(OpenTpm).Assembly.Location, null), ["hsm-host"]);
        return await IsolatedHsm.OpenAsync(Options, TestHosts.Isolation(host), CancellationToken.None);
    }
}

public sealed class TpmContractTests(OpenTpm fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenTpm>;

[Trait("Stage", "hsm-rest")]
public sealed class IsolatedTpmContractTests(OpenIsolatedTpm fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenIsolatedTpm>;

[Trait("Stage", "hsm-rest")]
public sealed class TpmKeyVersionTests(OpenTpm fixture) : KeyVersionContract(fixture.Hsm), IClassFixture<OpenTpm>
{
    private protected override Task<TokenKey> MakeAsync(KeyPurpose purpose, uint version) => Task.Run(() => fixture.Rotate(purpose));

    private protected override Task DestroyAsync(TokenKey key) => TokenKeys.RetireAsync(fixture.Changing, key, CancellationToken.None);
}
