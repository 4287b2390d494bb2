namespace Custodian.Hsm.Tests.Faults;

/// <summary>Tests that make calls of the module fail. The HSM has one session, and operations of a known result.</summary>
public abstract class FaultTests(SoftHsmWithKeys token) : IClassFixture<SoftHsmWithKeys>, IAsyncLifetime
{
    private const ulong DeviceError = 0x30;

    private protected readonly InterceptedModule module = new();
    private protected IReadOnlyDictionary<string, KnownOperation> operations = new Dictionary<string, KnownOperation>();
    private LocalHsm? opened;

    private protected SoftHsmWithKeys Token => token;

    private protected LocalHsm Hsm => opened!;

    public async ValueTask InitializeAsync() => await OpenAsync(EvaluationMode.Hsm);

    public async ValueTask DisposeAsync()
    {
        module.Heal();
        await Hsm.DisposeAsync();
        Assert.Equal(0, module.OpenSessions);
        module.Dispose();
    }

    private protected async Task OpenAsync(EvaluationMode mode)
    {
        opened = await LocalHsm.OpenAsync(token.Options(sessions: 1, evaluation: mode), CancellationToken.None);
        operations = await KnownOperation.AllAsync(Hsm, token.Rotated);
    }

    /// <summary>Makes the HSM close its session, so that the next operation starts by opening one.</summary>
    private protected async Task LoseSessionAsync(KnownOperation operation)
    {
        module.FailCall(1, new ModuleFault(DeviceError));
        Assert.NotNull(await FailureAsync(operation));
    }

    private protected Task<HsmException?> FailureAsync(KnownOperation operation) => FailureAsync(() => operation.Run(Hsm));

    private protected static async Task<HsmException?> FailureAsync(Func<Task> operation)
    {
        try
        {
            await operation();
            return null;
        }
        catch (HsmException failure)
        {
            return failure;
        }
    }
}
