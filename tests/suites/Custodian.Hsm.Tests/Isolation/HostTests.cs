namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Gives each test a token with keys, and collects the events of the processes that open it.</summary>
public abstract class HostTests : IAsyncLifetime
{
    private protected readonly SoftHsmToken token = new();
    private protected readonly SeenEvents events = new();

    public async ValueTask InitializeAsync() => await token.CreateKeysAsync();

    public ValueTask DisposeAsync()
    {
        token.Dispose();
        return ValueTask.CompletedTask;
    }
}
