using Custodian.Cli.Commands.Vault.Items;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Reporting;

public sealed class ProgressLinesTests : IDisposable
{
    private readonly Console _console = new();
    private readonly TestClock _clock = new();

    public void Dispose() => _console.Dispose();

    [Fact]
    public async Task Report_CustodiansKeepSilent_NamesThem()
    {
        await using ProgressLines steps = NewSteps();
        Report(steps, answers: 1);

        _clock.Advance(ProgressLines.Silence);

        Assert.EndsWith(
            "\nstill waiting for 2 of 3 custodians: node-2, node-3; this can take half a minute\n",
            _console.Messages,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Report_ACustodianAnswersTheStepBefore_IsStillAwaitedInThisOne()
    {
        await using ProgressLines steps = NewSteps();
        steps.Report(new CustodyProgress(CustodyStage.Describing, null, null, 0, 3));
        Report(steps, answers: 1);
        steps.Report(new CustodyProgress(CustodyStage.Describing, NodeId.Parse("node-3"), NodeOutcome.Answered, 3, 3));

        _clock.Advance(ProgressLines.Silence);

        Assert.Contains("\nstill waiting for 2 of 3 custodians", _console.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, false)]
    [InlineData(1, true)]
    public async Task Report_AllHaveAnsweredOrAPersonIsAsked_SaysNoMore(int answers, bool isAsked)
    {
        await using ProgressLines steps = NewSteps();
        Report(steps, answers);
        if (isAsked)
        {
            steps.Pause();
        }

        _clock.Advance(ProgressLines.Silence);

        Assert.Equal("trying the secret at 3 custodians\n", _console.Messages);
    }

    /// <summary>A device waits for the vault's answers one after another.</summary>
    [Fact]
    public void Wait_SeveralLongOnesForOneServer_NamesItOnce()
    {
        Reporter reporter = new(_console.CommandEnvironment(time: _clock), json: false, quiet: false);
        reporter.Wait("a server that answers").Dispose();
        using IDisposable first = reporter.Wait("the vault");
        using IDisposable second = reporter.Wait("the vault");

        _clock.Advance(ProgressLines.Silence);

        Assert.Equal("still waiting for the vault; this can take half a minute\n", _console.Messages);
    }

    [Fact]
    public async Task Report_WithoutATerminal_LeavesOutProgressAndNothingElse()
    {
        Reporter reporter = new(_console.CommandEnvironment(time: _clock) with { AreMessagesRedirected = true }, json: false, quiet: false);
        await using ProgressLines steps = new(reporter, _clock, []);
        using IDisposable wait = reporter.Wait("the vault");

        Report(steps, answers: 1);
        new TransferProgress(reporter).Report(new VaultProgress(default, 1 << 30));
        _clock.Advance(ProgressLines.Silence);
        reporter.Step("the owner key is in owner.key");
        reporter.Warn("something");
        reporter.Result([], "done\n");

        Assert.Equal(("done\n", "the owner key is in owner.key\ncustody: warning: something\n"), (_console.Output, _console.Messages));
    }

    private ProgressLines NewSteps() =>
        new(
            new Reporter(_console.CommandEnvironment(), json: false, quiet: false),
            _clock,
            Enumerable.Range(1, 3).Select(i => SampleSet.NodeAt(new Uri($"https://127.0.0.1:{i}")) with { Id = NodeId.Parse($"node-{i}") })
        );

    private static void Report(ProgressLines steps, int answers)
    {
        steps.Report(new CustodyProgress(CustodyStage.Evaluating, null, null, 0, 3));
        for (int i = 1; i <= answers; i++)
        {
            steps.Report(new CustodyProgress(CustodyStage.Evaluating, NodeId.Parse($"node-{i}"), NodeOutcome.Answered, i, 3));
        }
    }
}
