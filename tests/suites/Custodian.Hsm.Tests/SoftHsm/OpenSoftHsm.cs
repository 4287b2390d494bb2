namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>A token with keys, opened with four sessions. One test class shares it.</summary>
public class OpenSoftHsm : SoftHsmToken, IAsyncLifetime
{
    private LocalHsm? hsm;

    internal LocalHsm Hsm => hsm ?? throw new InvalidOperationException("The fixture is not initialised.");

    private protected virtual EvaluationMode Mode => EvaluationMode.Hsm;

    public async ValueTask InitializeAsync()
    {
        await CreateKeysAsync(Mode);
        hsm = await LocalHsm.OpenAsync(Options(sessions: 4, evaluation: Mode), CancellationToken.None);
    }

    public async ValueTask DisposeAsync()
    {
        await Hsm.DisposeAsync();
        Dispose();
    }
}
