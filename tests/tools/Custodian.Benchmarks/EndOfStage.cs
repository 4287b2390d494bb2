using Custodian.Vault;

namespace Custodian.Benchmarks;

/// <summary>Notes when a stage of a transfer has last moved. For example, the upload begins where the encryption ends.</summary>
internal sealed class EndOfStage(VaultStage stage) : IProgress<VaultProgress>
{
    /// <summary>A timestamp of <see cref="Stopwatch"/>.</summary>
    internal long At { get; private set; }

    public void Report(VaultProgress value) => At = value.Stage == stage ? Stopwatch.GetTimestamp() : At;
}
