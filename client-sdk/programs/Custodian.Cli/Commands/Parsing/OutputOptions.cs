using System.CommandLine.Parsing;

namespace Custodian.Cli.Commands.Parsing;

/// <summary>How a command speaks. Every command has these options, and they may also stand before the command's name.</summary>
internal static class OutputOptions
{
    /// <summary>The name of the option that makes the result JSON.</summary>
    internal const string JsonName = "--json";

    private const string QuietName = "--quiet";

    /// <summary>Adds the options to the program, and so to all commands.</summary>
    internal static void AddTo(RootCommand root)
    {
        root.Add(new Option<bool>(JsonName) { Description = "print one JSON object, for scripts; failures too", Recursive = true });
        root.Add(new Option<bool>(QuietName) { Description = "no progress; warnings and failures only", Recursive = true });
    }

    /// <summary>Whether the result will be JSON, for a command's validator.</summary>
    internal static bool IsJson(SymbolResult parsed) => parsed.GetValue<bool>(JsonName);

    internal static Reporter Reporter(ParseResult parsed, CommandEnvironment environment) =>
        new(environment, parsed.GetValue<bool>(JsonName), parsed.GetValue<bool>(QuietName));
}
