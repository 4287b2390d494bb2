namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary><c>custody vault put -</c> with a terminal as standard input.</summary>
public sealed class TypedPasswordTests : CustodyVaultTests
{
    [Theory]
    [InlineData(" h\u00FCnter2 ", ExitCode.Done, " h\u00FCnter2 ")]
    [InlineData("h\u00FCnter3", ExitCode.Usage, "")]
    public async Task Put_AtATerminal_AsksTwiceAndShowsNothing(string again, int status, string stored)
    {
        using PseudoTerminal terminal = new();
        (_anna.TerminalPath, _anna.IsInputTyped, _anna.IsOutputRedirected) = (terminal.Path, true, true);

        Task<(int Status, string Output, string Messages)> putting = _anna.SayAsync(["put", "-", "--name", "pw"]);
        await terminal.SeeAsync("what to store as pw (not shown): ");
        terminal.Type(" h\u00FCnter2 \n");
        string screen = await terminal.SeeAsync("once more: ");
        terminal.Type($"{again}\n");

        Assert.Equal(status, (await putting).Status);
        Assert.DoesNotContain("nter2", screen, StringComparison.Ordinal);
        Assert.Equal(stored, (await _anna.SayAsync(["get", "pw"])).Output);
    }
}
