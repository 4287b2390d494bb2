namespace Custodian.Hsm.Tests.Isolation;

/// <summary>A token with keys, opened with four sessions in a separate process. One test class shares it.</summary>
public class OpenIsolatedHsm : SoftHsmToken, IAsyncLifetime
{
    private IsolatedHsm? hsm;

    internal IsolatedHsm Hsm => hsm ?? throw new InvalidOperationException("The fixture is not initialised.");

    private protected virtual EvaluationMode Mode => EvaluationMode.Hsm;

    public async ValueTask InitializeAsync()
    {
        await CreateKeysAsync(Mode);
        hsm = await IsolatedHsm.OpenAsync(
            Options(sessions: 4, evaluation: Mode),
            TestHosts.Isolation(TestHosts.Sound(this)),
            CancellationToken.None
        );
    }

    public async ValueTask DisposeAsync()
    {
        await Hsm.DisposeAsync();
        Dispose();
    }
}
