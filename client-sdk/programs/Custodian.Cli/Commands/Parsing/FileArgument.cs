using System.CommandLine.Parsing;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Parsing;

/// <summary>Lets a person name a command's main file without its option: <c>custody recover private.pem</c>.</summary>
internal static class FileArgument
{
    /// <summary>Adds the bare name. The option has its value then; one of the two must be given.</summary>
    /// <param name="mayLack">Whether this command line needs no file; null if each does.</param>
    internal static void AddTo(Command command, Option<string> option, string description, Func<CommandResult, bool>? mayLack = null)
    {
        Argument<string?> bare = Argument<string?>("FILE", description, ArgumentArity.ZeroOrOne);
        command.Add(bare);
        command.Validators.Add(result =>
        {
            bool isBare = result.GetResult(bare) is { Tokens.Count: > 0 };
            bool isOption = result.GetResult(option) is { Implicit: false };
            if (isBare == isOption && (isBare || mayLack?.Invoke(result) != true))
            {
                result.AddError(isBare ? $"name one file: either FILE or {option.Name} FILE" : $"name a file: custody {command.Name} FILE");
            }
        });
        option.DefaultValueFactory = result => result.GetValue(bare)!;
    }

    /// <summary>Whether the file is named in one of the two ways. For validators: they run before the option has the bare name.</summary>
    internal static bool IsNamed(CommandResult result, Option<string> option) =>
        result.GetResult(option) is { Implicit: false } || result.Children.Any(child => child is ArgumentResult { Tokens.Count: > 0 });

    /// <summary>
    /// An argument of any command. It refuses a mistyped option, which the parser would take for the argument's value.
    /// </summary>
    internal static Argument<T> Argument<T>(string name, string description, ArgumentArity? arity = null)
    {
        Argument<T> argument = new(name) { Description = description };
        argument.Arity = arity ?? argument.Arity;
        argument.Validators.Add(result =>
        {
            foreach (string word in OptionsIn(result))
            {
                result.AddError($"unrecognized '{word}'");
            }
        });
        return argument;
    }

    /// <summary>
    /// The words of an argument that look like options. A single hyphen stands for standard input or output, and the id of an item in a
    /// vault can begin with one.
    /// </summary>
    internal static IEnumerable<string> OptionsIn(ArgumentResult argument) =>
        argument.Tokens.Select(token => token.Value).Where(word => word.Length > 1 && word[0] == '-' && !AttributeId.TryParse(word, out _));
}
