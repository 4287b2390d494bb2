using System.Text.RegularExpressions;

namespace Custodian.Cli.Commands.Sheets;

/// <summary><c>custody sheet</c>: printed pages whose code brings the key back after a wait (docs/spec/sheets.md).</summary>
internal static partial class SheetCommand
{
    private const string Name = "sheet";

    internal static Command Build(CommandEnvironment environment) =>
        new(Name, "print a recovery sheet that brings your key back without the secret, or use one")
        {
            SheetMakeCommand.Build(environment),
            SheetListCommand.Build(environment),
            SheetChangeCommand.BuildStop(environment),
            SheetChangeCommand.BuildResume(environment),
            SheetChangeCommand.BuildDelete(environment),
            SheetHolderCommand.BuildCheck(environment),
            SheetHolderCommand.BuildClaim(environment),
        };

    /// <summary>Refuses a code on the command line. The parser would repeat it in a message, or take it for the name of a folder.</summary>
    /// <returns>Null if there is none.</returns>
    internal static CommandFailedException? RefuseCode(string[] arguments) =>
        arguments.FirstOrDefault(word => !word.StartsWith('-')) == Name && Code().IsMatch(string.Join(' ', arguments))
            ? CommandFailedException.Usage(
                "the code does not belong on the command line: other users of this computer can see it there",
                "remove it from the history of your shell; run the command without it, and type it when you are asked"
            )
            : null;

    [GeneratedRegex(
        @"#sheet=|[ =][1-9Il][0-9a-z]{3}(?:[- ]?[0-9a-z]{4}){6}(?: |$)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Code();
}
