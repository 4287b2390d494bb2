using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace Custodian.Cli.Secrets;

/// <summary>
/// Lets a person leave a hidden prompt with Ctrl-Z and come back with <c>fg</c>. Meanwhile the shell has its echo; afterwards typing is
/// hidden again, and the question is repeated, since the terminal has dropped what was typed.
/// </summary>
[UnsupportedOSPlatform("windows")]
internal sealed class PromptPause : IDisposable
{
    private readonly PromptSignal _stop;
    private readonly PromptSignal _resume;

    /// <param name="echo">The terminal's echo, switched off.</param>
    internal PromptPause(TerminalEcho echo, Action ask)
    {
        _resume = new PromptSignal(PosixSignal.SIGCONT, context =>
        {
            // Else .NET sets the terminal to what it was when the process began, with echo.
            context.Cancel = true;
            echo.Hide();
            ask();
        });
        _stop = new PromptSignal(PosixSignal.SIGTSTP, context =>
        {
            context.Cancel = true;
            echo.Dispose();
            Libc.StopThisProcess();
        });
    }

    /// <summary>Leaves both signals to the system again.</summary>
    public void Dispose()
    {
        _stop.Dispose();
        _resume.Dispose();
    }
}
