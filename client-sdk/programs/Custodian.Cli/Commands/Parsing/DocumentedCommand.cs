namespace Custodian.Cli.Commands.Parsing;

/// <summary>A command with a line for the list of commands, and more for its own help.</summary>
/// <param name="name">The name that a person types.</param>
/// <param name="details">The text of its help after the options.</param>
internal sealed class DocumentedCommand(string name, string summary, string details) : Command(name, summary)
{
    internal string Details => details;
}
