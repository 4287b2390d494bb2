using System.Collections.Concurrent;

namespace Custodian.Client.Tests;

/// <summary>Keeps the progress reports in order, on the thread that reports them.</summary>
internal sealed class RecordedProgress : IProgress<CustodyProgress>
{
    internal ConcurrentQueue<CustodyProgress> Steps { get; } = [];

    internal CustodyStage[] Stages => [.. Steps.Where(s => s.Node is null).Select(s => s.Stage)];

    public void Report(CustodyProgress value) => Steps.Enqueue(value);
}
