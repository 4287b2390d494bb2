using System.CommandLine.Parsing;
using System.Globalization;

namespace Custodian.Cli.Commands.Parsing;

/// <summary>Rules of a command line, each with the message for a person who breaks it.</summary>
internal static class OptionRules
{
    internal static void RefuseIf(this Command command, Func<CommandResult, bool> isBroken, string message) =>
        command.Check(result =>
        {
            if (isBroken(result))
            {
                result.AddError(message);
            }
        });

    /// <summary>Adds a check of the values of several options.</summary>
    internal static void Check(this Command command, Action<CommandResult> check) =>
        command.Validators.Add(result =>
        {
            try
            {
                check(result);
            }
            catch (InvalidOperationException)
            {
                // A value is missing or has the wrong form. The library names that mistake itself.
            }
        });

    /// <summary>Whether an option was typed without the value that it needs.</summary>
    internal static bool LacksValue(OptionResult option) =>
        !option.Implicit && option.Tokens.Count < option.Option.Arity.MinimumNumberOfValues;

    /// <summary>A parser for an option's text.</summary>
    /// <param name="parse">Returns null for a text that is refused.</param>
    internal static Func<ArgumentResult, T?> Parser<T>(Func<string, T?> parse, string message)
        where T : struct =>
        result =>
        {
            T? value = parse(result.Tokens[0].Value);
            if (value is null)
            {
                result.AddError(message);
            }

            return value;
        };

    /// <summary>A parser for a whole number in a range.</summary>
    internal static Func<ArgumentResult, int?> Number(int least, int most, string message) =>
        Parser<int>(
            text => int.TryParse(text, CultureInfo.InvariantCulture, out int number) && number >= least && number <= most ? number : null,
            message
        );
}
