namespace Custodian.Pkcs11.Tests.SoftHsm;

/// <summary>A token with keys, opened with four sessions. One test class shares it.</summary>
public class OpenSoftHsm : SoftHsmToken, IAsyncLifetime
{
    private Pkcs11Hsm? hsm;

    internal Pkcs11Hsm Hsm => hsm ?? throw new InvalidOperationException("The fixture is not initialised.");

    private protected virtual EvaluationMode Mode => EvaluationMode.Hsm;

    public async Task InitializeAsync()
    {
        await CreateKeysAsync(Mode);
        hsm = await Pkcs11Hsm.OpenAsync(Options(sessions: 4, evaluation: Mode), CancellationToken.None);
    }

    public async Task DisposeAsync() => await Hsm.DisposeAsync();
}
