namespace Custodian.Benchmarks;

/// <summary>Runs an action at its disposal.</summary>
internal sealed class Ending(Action end) : IDisposable
{
    public void Dispose() => end();
}
