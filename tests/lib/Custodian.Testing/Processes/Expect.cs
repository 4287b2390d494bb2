namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Assertions about processes. A failure message contains the output of the process.</summary>
internal static class Expect
{
    internal static ProcessOutcome Success(ProcessOutcome outcome) => ExitCode(0, outcome);

    internal static ProcessOutcome ExitCode(int expected, ProcessOutcome outcome)
    {
        Assert.True(expected == outcome.ExitCode, $"exit {outcome.ExitCode}, not {expected}\n{outcome.Error}\n{outcome.Output}");
        return outcome;
    }

    /// <summary>Checks that the output of a process contains a text.</summary>
    internal static void Says(string text, ProcessOutcome outcome) =>
        Assert.True(outcome.All.Contains(text, StringComparison.Ordinal), $"it does not say '{text}'\n{outcome.Error}\n{outcome.Output}");
}
