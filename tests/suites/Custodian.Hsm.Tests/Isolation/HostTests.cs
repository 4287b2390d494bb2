namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Gives each test a token with keys, and collects the events of the processes that open it.</summary>
public abstract class HostTests : IAsyncLifetime, IDisposable
{
    private protected readonly SoftHsmToken token = new();
    private protected readonly SeenEvents events = new();

    public Task InitializeAsync() => token.CreateKeysAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        token.Dispose();
        GC.SuppressFinalize(this);
    }
}
