using System.Diagnostics;
using System.Text.RegularExpressions;
using Custodian.Client.Tests.Cli;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A person at a shell on a separate device, with an empty home folder, the command <c>custody</c> and a browser.</summary>
internal sealed partial class PersonAtTerminal : IAsyncDisposable
{
    private const string Prompt = "ready> ";

    private readonly PseudoTerminal _terminal = new();
    private readonly string _home;
    private readonly Process _shell;

    private PersonAtTerminal(string home, string login)
    {
        _home = home;
        Browse = async address =>
        {
            using PersonAtBrowser person = new(login);
            await person.OpenAsync(address);
        };
        string programs = Directory.CreateDirectory(Path.Combine(home, "bin")).FullName;
        File.CreateSymbolicLink(Path.Combine(programs, "custody"), Programs.Custody);

        // The person opens the address that custody prints.
        string browser = Path.Combine(programs, "xdg-open");
        File.WriteAllText(browser, "#!/bin/sh\n");
        File.SetUnixFileMode(browser, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        string device = _terminal.Path;
        ProcessStartInfo start = new("/bin/sh", ["-c", $"exec setsid --ctty --wait /bin/sh -i <{device} >{device} 2>&1"])
        {
            WorkingDirectory = home,
        };
        start.Environment["PS1"] = Prompt;
        start.Environment["HOME"] = home;
        start.Environment["DISPLAY"] = "a display";
        start.Environment["PATH"] = $"{programs}:{start.Environment["PATH"]}";
        start.Environment.Remove("XDG_STATE_HOME");
        Patient.ApplyToEnvironment(start.Environment);
        _shell = Process.Start(start)!;
    }

    /// <param name="home">An empty folder. Disposal deletes it.</param>
    /// <param name="login">The user name at the login server.</param>
    internal static async Task<PersonAtTerminal> StartAsync(string home, string login)
    {
        Directory.CreateDirectory(home);
        PersonAtTerminal person = new(home, login);
        await person._terminal.SeeAsync(Prompt);
        return person;
    }

    /// <summary>Logs in at an address. By default, the person fills in the forms of oidc-provider.</summary>
    internal Func<Uri, Task> Browse { get; set; }

    /// <summary>How often the person has logged in.</summary>
    internal int Logins { get; private set; }

    /// <summary>The path of a file in the home folder.</summary>
    internal string this[string file] => Path.Combine(_home, file);

    /// <summary>Types a command and answers its questions in order. If the command shows a login address, logs in there.</summary>
    /// <param name="command">The command.</param>
    /// <param name="answers">The end of each question, with the answer to type.</param>
    /// <returns>The text on the screen until the next prompt.</returns>
    internal async Task<string> RunAsync(string command, params (string Question, string Answer)[] answers)
    {
        _terminal.Type($"{command}\n");
        string screen = "";
        foreach ((string question, string answer) in answers)
        {
            screen += await SeeAsync(question);
            _terminal.Type($"{answer}\n");
        }

        return screen + await SeeAsync(Prompt);
    }

    public async ValueTask DisposeAsync()
    {
        // If a test failed, the command may still be waiting for input, so the whole process tree is killed.
        _shell.Kill(entireProcessTree: true);
        await _shell.WaitForExitAsync();
        _shell.Dispose();
        _terminal.Dispose();
        Directory.Delete(_home, recursive: true);
    }

    private async Task<string> SeeAsync(string end)
    {
        string screen = await _terminal.SeeAsync(seen => seen.EndsWith(end, StringComparison.Ordinal) || LoginAddress().IsMatch(seen), end);
        if (LoginAddress().Match(screen) is not { Success: true } login)
        {
            return screen;
        }

        Logins++;
        await Browse(new Uri(login.Groups["address"].Value));
        return screen + await _terminal.SeeAsync(end);
    }

    [GeneratedRegex(@"(?<address>http://127\.0\.0\.1:\d+/login)\r\n")]
    private static partial Regex LoginAddress();
}
