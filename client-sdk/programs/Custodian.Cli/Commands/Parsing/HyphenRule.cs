using System.CommandLine.Parsing;

namespace Custodian.Cli.Commands.Parsing;

/// <summary>
/// A single hyphen is never the name of a file or folder, because people who type it expect a pipe. Every argument and option refuses it,
/// unless its help says "- for standard input" or "- for standard output", or its value is free text.
/// </summary>
internal static class HyphenRule
{
    private const string Offer = "- for standard ";

    /// <summary>The placeholders of free text, and the options without such a placeholder whose value is no path on the disk.</summary>
    private static readonly string[] Texts = "NAME NEW_NAME TEXT CONTACT PURPOSE PLACE UPLOAD WHAT --folder --to --subject".Split(' ');

    /// <summary>These commands refuse a hyphen themselves, with a hint of their own.</summary>
    private static readonly string[] RefusedByCommand = ["export FOLDER", "export --from", "import EXPORT"];

    /// <exception cref="CommandFailedException">An argument or option has a hyphen that it does not accept.</exception>
    internal static void Enforce(ParseResult parsed)
    {
        foreach (SymbolResult given in parsed.CommandResult.Children.Where(child => child.Tokens.Any(token => token.Value == "-")))
        {
            Symbol symbol = given is OptionResult option ? option.Option : ((ArgumentResult)given).Argument;
            bool isStream = symbol.Description?.Contains(Offer, StringComparison.Ordinal) == true;
            bool isText = Texts.Contains(symbol.Name) || (symbol is Option { HelpName: { } placeholder } && Texts.Contains(placeholder));
            if (!isStream && !isText && !RefusedByCommand.Contains($"{parsed.CommandResult.Command.Name} {symbol.Name}"))
            {
                throw CommandFailedException.Usage(
                    $"{symbol.Name} cannot be -, because it does not work with standard input or output",
                    "give another name; if you mean a file or folder that is called -, write ./-"
                );
            }
        }
    }
}
