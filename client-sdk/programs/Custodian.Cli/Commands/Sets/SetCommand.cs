namespace Custodian.Cli.Commands.Sets;

/// <summary><c>custody set</c>: for those who choose the custodians, not for their users.</summary>
internal static class SetCommand
{
    /// <summary>Before a set or a deployment is written: objects to the grave risks of the change, and warns of the others.</summary>
    internal static void Weigh(Caller caller, Warning[] risks)
    {
        Array.ForEach([.. risks.Where(risk => !risk.IsGrave)], risk => caller.Reporter.Warn(risk.Message, risk.Hint));
        caller.Object(risks.Where(risk => risk.IsGrave).Select(risk => Objections.RiskyChange.About(risk.Message, risk.Hint)));
    }

    internal static Command Build(CommandEnvironment environment) =>
        new("set", "for operators: make and check the file that names the custodians")
        {
            SetMakeCommand.Build(environment),
            SetCheckCommand.Build(environment),
            SetFingerprintCommand.Build(environment),
        };

    /// <summary>The set file that a command reads.</summary>
    internal static Argument<string> File() => FileArgument.Argument<string>("FILE", "the set file");
}
