using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Custodian.Cli.Secrets;
using ThreadState = System.Threading.ThreadState;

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

        TaskCompletionSource disposed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Thread disposing = new(() =>
        {
            signal.Dispose();
            disposed.SetResult();
        });
        disposing.IsBackground = true;
        disposing.Start();
        await Eventually.HoldsAsync(() => disposed.Task.IsCompleted || disposing.ThreadState.HasFlag(ThreadState.WaitSleepJoin));
        Assert.False(disposed.Task.IsCompleted);
        end.SetResult();
        await disposed.Task;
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
