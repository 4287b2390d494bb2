using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Tests.Secrets;

[UnsupportedOSPlatform("windows")]
public sealed class PromptSignalTests
{
    // No test that runs at the same time handles this signal.
    private const PosixSignal Signal = PosixSignal.SIGWINCH;

    [Fact]
    public async Task Dispose_HandlerRuns_WaitsForItAndLetsNoOtherBegin()
    {
        TaskCompletionSource begun = new();
        TaskCompletionSource end = new();
        int handled = 0;
        PromptSignal signal = new(Signal, _ =>
        {
            begun.TrySetResult();
            end.Task.Wait();
            handled++;
        });
        await SendAsync();
        await begun.Task;

        var disposed = Task.Run(signal.Dispose);
        Assert.NotSame(disposed, await Task.WhenAny(disposed, Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System)));
        end.SetResult();
        await disposed;
        Assert.Equal(1, handled);

        await SendAsync();
        Assert.Equal(1, handled);
    }

    private static async Task SendAsync()
    {
        using var kill = Process.Start("sh", ["-c", "kill -s WINCH $PPID"]);
        await kill.WaitForExitAsync();
    }
}
