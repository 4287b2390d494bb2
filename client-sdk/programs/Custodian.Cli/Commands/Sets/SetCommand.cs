namespace Custodian.Cli.Commands.Sets;

/// <summary><c>custody set</c>: for those who choose the custodians, not for their users.</summary>
internal static class SetCommand
{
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
