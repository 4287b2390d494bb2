using System.Diagnostics.CodeAnalysis;
using Custodian.Platform.Connecting;

namespace Custodian.Cli.Commands.Running;

/// <summary>The work of a command after its arguments were parsed.</summary>
/// <exception cref="CommandFailedException">It failed.</exception>
internal delegate Task CommandWork(ParseResult parsed, Reporter reporter, CancellationToken cancellation);

/// <summary>Gives a command its work, and turns whatever ends it into a message and an exit status.</summary>
internal static class CommandBody
{
    internal static void Attach(Command command, CommandEnvironment environment, CommandWork work) =>
        command.SetAction((parsed, cancellation) => RunAsync(OutputOptions.Reporter(parsed, environment), reporter =>
                {
                    HyphenRule.Enforce(parsed);
                    environment.UseNetwork(NetworkOptions.Apply(DeviceNetwork.OfProcess, parsed, environment));
                    return work(parsed, reporter, cancellation);
                }));

    [SuppressMessage(
        "Design",
        "CA1031:Do not catch general exception types",
        Justification = "a person gets a sentence, not a stack trace"
    )]
    private static async Task<int> RunAsync(Reporter reporter, Func<Reporter, Task> work)
    {
        try
        {
            await work(reporter);
            return reporter.ExitStatus;
        }
        catch (Exception error)
        {
            CommandFailedException failure = NetworkOptions.WithProxyHint(Failures.OrTokenTooLarge(Failures.Of(error)));
            reporter.Fail(failure);
            return failure.ExitCode;
        }
    }
}
