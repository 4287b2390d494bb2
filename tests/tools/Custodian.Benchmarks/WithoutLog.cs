using Custodian.Server.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Custodian.Benchmarks;

/// <summary>
/// Ends a node's background work for its audit log, in the node's own process and before it serves: tree, checkpoints and witnesses. Every
/// call still writes its entry. The .NET host announces itself to listeners, so the node needs no setting for this.
/// </summary>
internal sealed class WithoutLog : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    /// <summary>Waits for the host.</summary>
    internal static void Arrange() => DiagnosticListener.AllListeners.Subscribe(new WithoutLog());

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is { Key: "HostBuilt", Value: IHost host })
        {
            EndAsync(host.Services).GetAwaiter().GetResult();
        }
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    private static async Task EndAsync(IServiceProvider services)
    {
        await services.GetRequiredService<WitnessedLog>().DisposeAsync();
        await services.GetRequiredService<CheckpointLoop>().DisposeAsync();
    }
}
