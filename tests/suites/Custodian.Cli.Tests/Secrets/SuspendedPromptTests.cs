using System.Diagnostics;
using System.Reflection;
using Custodian.Cli.Tests.Commands;

namespace Custodian.Cli.Tests.Secrets;

/// <summary>A person leaves a prompt with Ctrl-Z and returns to it.</summary>
public sealed class SuspendedPromptTests : IDisposable
{
    private const string Prompt = "ready> ";
    private const string CtrlZ = "\x1a";

    private static readonly string Custody = typeof(SuspendedPromptTests)
        .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(a => a.Key == "CustodyProgram")
        .Value!;

    private readonly PseudoTerminal _terminal = new();
    private readonly TemporaryFolder _folder = new();

    public void Dispose()
    {
        _terminal.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task ChangeSecret_SuspendedAtTheHiddenPromptAndContinued_StillHidesWhatIsTyped()
    {
        using Process shell = StartShell();
        await _terminal.SeeAsync(Prompt);
        _terminal.Type($"{OnCustodians("change-secret")}\n");
        await _terminal.SeeAsync("old secret: ");
        _terminal.Type("the old one\n");
        await _terminal.SeeAsync("new secret: ");

        _terminal.Type("for" + CtrlZ);
        await _terminal.SeeAsync(Prompt);
        _terminal.Type("echo visible\n");
        string meanwhile = await _terminal.SeeAsync(Prompt);
        _terminal.Type("fg\n");
        await _terminal.SeeAsync("new secret: ");
        _terminal.Type("four words make sense\n");
        string afterwards = await _terminal.SeeAsync("once more: ");

        Assert.Equal($"echo visible\r\nvisible\r\n{Prompt}", meanwhile);
        Assert.Equal("\r\nonce more: ", afterwards);
        _terminal.Type("something else\n");
        Assert.Contains("the two secrets differ", await _terminal.SeeAsync(Prompt), StringComparison.Ordinal);
        _terminal.Type("exit\n");
        await shell.WaitForExitAsync().WaitAsync(Patience.Limit);
    }

    [Fact]
    public async Task Delete_SuspendedAtTheQuestionAndContinued_AsksAgain()
    {
        await using CustodyAtNodes nodes = await CustodyAtNodes.StartAsync();
        (await nodes.Set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        string tokens = _folder.Write("tokens.json", nodes.Tokens());
        using Process shell = StartShell();
        await _terminal.SeeAsync(Prompt);
        _terminal.Type($"TOKENS=$(cat '{tokens}') dotnet '{Custody}.dll' delete --set '{nodes.Folder["set.json"]}' --tokens-env TOKENS\n");
        await _terminal.SeeAsync("type \"delete\" to go on: ");

        _terminal.Type(CtrlZ);
        await _terminal.SeeAsync(Prompt);
        _terminal.Type("fg\n");

        // .NET sets the keypad's mode again after the question, because the command has already printed its progress.
        await _terminal.SeeAsync(screen => screen.Contains("\r\ntype \"delete\" to go on: ", StringComparison.Ordinal), "question");
        _terminal.Type("no\n");

        Assert.Contains("nothing was deleted", await _terminal.SeeAsync(Prompt), StringComparison.Ordinal);
        _terminal.Type("exit\n");
        await shell.WaitForExitAsync().WaitAsync(Patience.Limit);
    }

    /// <summary>Starts a shell that controls its own terminal, as after a login. Ctrl-Z works only there.</summary>
    private Process StartShell()
    {
        string device = _terminal.Path;
        ProcessStartInfo start = new("/bin/sh", ["-c", $"exec setsid --ctty --wait /bin/sh -i <{device} >{device} 2>&1"]);
        start.Environment["PS1"] = Prompt;
        return Process.Start(start)!;
    }

    /// <summary>The command asks before it calls any node.</summary>
    private string OnCustodians(string command)
    {
        string set = _folder.Write("custodians.json", CommandLineTests.Set);
        return $"dotnet '{Custody}.dll' {command} --set '{set}' --tokens '{_folder["tokens"]}'";
    }
}
