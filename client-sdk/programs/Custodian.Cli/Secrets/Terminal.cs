using System.Security.Cryptography;

namespace Custodian.Cli.Secrets;

/// <summary>The person at the controlling terminal, who can be asked also when standard input and output are redirected.</summary>
internal sealed class Terminal : IDisposable
{
    /// <summary>The longest line that a Linux terminal hands over; it drops what is typed beyond, so a line this long is refused.</summary>
    private const int LongestLine = 4095;

    private readonly ITerminalDevice _device;

    private Terminal(ITerminalDevice device) => _device = device;

    /// <summary>Opens the terminal.</summary>
    /// <param name="path">The device, <c>/dev/tty</c>. Windows has none, and its console is used.</param>
    /// <param name="instead">The hint in the error message if there is no terminal.</param>
    /// <exception cref="CommandFailedException">There is none.</exception>
    internal static Terminal Open(string path, string instead) =>
        TryOpen(path) ?? throw CommandFailedException.Usage("there is no terminal to ask on", instead);

    /// <summary>Opens the terminal; null if there is none.</summary>
    internal static Terminal? TryOpen(string path)
    {
        ITerminalDevice? device = OperatingSystem.IsWindows() ? WindowsConsole.TryOpen() : TerminalFile.TryOpen(path);
        return device is null ? null : new Terminal(device);
    }

    /// <summary>Whether there is a terminal.</summary>
    internal static bool IsThere(string path)
    {
        using Terminal? terminal = TryOpen(path);
        return terminal is not null;
    }

    /// <summary>Asks for a secret; what is typed is not shown.</summary>
    /// <exception cref="CommandFailedException">Nothing was typed, or too much, or it is not UTF-8.</exception>
    /// <exception cref="OperationCanceledException">Cancelled; the echo is on again.</exception>
    internal Task<SecretText> AskSecretAsync(string question, CancellationToken cancellation) =>
        AskHiddenAsync(question, line => SecretText.Decode(line), cancellation);

    /// <summary>As <see cref="AskSecretAsync"/>, but null for an empty line. Bytes that are not UTF-8 become U+FFFD.</summary>
    internal Task<SecretText?> AskSecretOrNothingAsync(string question, CancellationToken cancellation) =>
        AskHiddenAsync(question, line => line.IsEmpty ? null : SecretText.Decode(line, Encoding.UTF8), cancellation);

    /// <summary>Asks for a line of text, and returns it without blanks at its ends.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal async Task<string> AskAsync(string question, CancellationToken cancellation)
    {
        using IDisposable repeated = _device.Repeat(() => Write(question[(question.LastIndexOf('\n') + 1)..]));
        Write(question);
        return await ReadLineAsync(line => Encoding.UTF8.GetString(line).Trim(), cancellation);
    }

    /// <summary>Shows a text. Control characters are replaced, so a text from others cannot change the screen.</summary>
    internal void Write(string text) => _device.Write(Wording.Printable(text));

    /// <summary>Closes the terminal.</summary>
    public void Dispose() => _device.Dispose();

    private delegate T LineReading<T>(ReadOnlySpan<byte> line);

    private async Task<T> AskHiddenAsync<T>(string question, LineReading<T> read, CancellationToken cancellation)
    {
        void Ask() => Write($"{question}: ");
        using IDisposable hidden = _device.Hide(Ask);
        Ask();
        return await ReadLineAsync(read, cancellation);
    }

    // A read of a terminal cannot be cancelled. Cancellation only ends the wait for it; the read itself ends with the process.
    private async Task<T> ReadLineAsync<T>(LineReading<T> read, CancellationToken cancellation)
    {
        byte[] buffer = GC.AllocateArray<byte>(LongestLine + 1, pinned: true);
        try
        {
            int length = await Task.Run(() => _device.ReadLine(buffer), cancellation).WaitAsync(cancellation);
            if (length >= LongestLine)
            {
                throw CommandFailedException.Usage($"a line of more than {LongestLine - 1} bytes cannot be typed", "use --secret-stdin");
            }

            ReadOnlySpan<byte> line = buffer.AsSpan(0, length);
            return read(line.TrimEnd("\r\n"u8));
        }
        catch (OperationCanceledException)
        {
            Write("\n");
            throw;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(buffer);
        }
    }
}
