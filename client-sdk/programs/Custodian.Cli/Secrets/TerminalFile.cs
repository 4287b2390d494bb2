using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace Custodian.Cli.Secrets;

/// <summary>The terminal of Linux and macOS. It is a file, and the system edits the line.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class TerminalFile : ITerminalDevice
{
    private readonly FileStream _file;

    private TerminalFile(FileStream file) => _file = file;

    /// <summary>Opens the terminal; null if there is none.</summary>
    internal static TerminalFile? TryOpen(string path)
    {
        try
        {
            return new TerminalFile(new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, bufferSize: 0));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public void Write(string text) => _file.Write(Encoding.UTF8.GetBytes(text));

    public int ReadLine(byte[] buffer)
    {
        int length = _file.Read(buffer);
        if (length == 0)
        {
            // Ctrl-D ends the input, and not the line on the screen.
            Write("\n");
        }

        return length;
    }

    public IDisposable Repeat(Action ask) => new PromptSignal(PosixSignal.SIGCONT, _ => ask());

    public IDisposable Hide(Action ask) => new HiddenPrompt(TerminalEcho.Off(_file.SafeFileHandle), ask);

    public void Dispose() => _file.Dispose();

    private sealed class HiddenPrompt(TerminalEcho echo, Action ask) : IDisposable
    {
        private readonly PromptPause _pause = new(echo, ask);

        public void Dispose()
        {
            _pause.Dispose();
            echo.Dispose();
        }
    }
}
