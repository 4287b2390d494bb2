using Custodian.Cli.Commands.Running;
using Custodian.Cli.Reporting.Results;

namespace Custodian.Cli.Tests.Commands.Running;

public sealed class SettlementWaitTests
{
    [Fact]
    public async Task AwaitAsync_NotSettledInTime_GivesUpAndSaysSo()
    {
        using Console console = new();
        TaskCompletionSource<SettlementReport> never = new();

        SettlementReport? report = await SettlementWait.AwaitAsync(
            never.Task,
            console.CommandEnvironment(time: new HurriedClock()),
            default
        );
        RecoveryReport.Settled(new Reporter(console.CommandEnvironment(), json: false, quiet: true), report, threshold: 2);

        Assert.Null(report);
        Assert.StartsWith("custody: warning: some custodians are slow", console.Messages, StringComparison.Ordinal);
    }
}
