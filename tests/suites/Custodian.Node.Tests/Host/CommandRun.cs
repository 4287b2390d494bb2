using Custodian.Node.Commands;

namespace Custodian.Node.Tests.Host;

/// <summary>Runs an operator's command in this process.</summary>
internal static class CommandRun
{
    /// <returns>The exit status and the complete output.</returns>
    internal static async Task<(int Status, string Said)> RunAsync(params string[] command)
    {
        (TextWriter output, TextWriter error) = (Console.Out, Console.Error);
        using var said = new StringWriter();
        Console.SetOut(said);
        Console.SetError(said);
        try
        {
            return (await CustodianCommand.RunAsync(command), said.ToString());
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(error);
        }
    }
}
