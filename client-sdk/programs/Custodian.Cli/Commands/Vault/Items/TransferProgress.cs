using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>Says how far a large content is. Small ones are done before a person has read a line.</summary>
internal sealed class TransferProgress(Reporter reporter) : IProgress<VaultProgress>
{
    private const long Interval = 32 << 20;

    private VaultStage? _stage;
    private long _next;

    public void Report(VaultProgress value)
    {
        if (_stage != value.Stage)
        {
            (_stage, _next) = (value.Stage, Interval);
        }

        if (value.Bytes >= _next)
        {
            _next = value.Bytes + Interval;
            reporter.Progress($"{value.Stage.ToString().ToLowerInvariant()}: {VaultWording.Size(value.Bytes)}");
        }
    }
}
