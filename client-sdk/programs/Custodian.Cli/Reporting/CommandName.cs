namespace Custodian.Cli.Reporting;

/// <summary>A command as a person types it, such as <c>custody vault list</c>.</summary>
internal static class CommandName
{
    internal static string Of(Command command) =>
        command is RootCommand ? "custody" : $"{Of(command.Parents.OfType<Command>().Single())} {command.Name}";
}
