using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Custodian.Cli.Secrets;

/// <summary>The console of Windows, which gives keys instead of lines.</summary>
internal sealed class WindowsConsole : ITerminalDevice
{
    private bool _isHidden;

    private WindowsConsole() { }

    /// <summary>The console; null if input is redirected, because then it gives no keys.</summary>
    internal static WindowsConsole? TryOpen() => Console.IsInputRedirected ? null : new WindowsConsole();

    /// <summary>
    /// Reads keys up to Enter. Backspace removes the last character, and Escape removes all of them. Other keys that write nothing are
    /// ignored, such as Ctrl-V where it does not paste.
    /// </summary>
    /// <param name="next">Waits for a key.</param>
    /// <param name="buffer">Receives the text in UTF-8. Text that does not fit is left out, so a full buffer means that the line is too
    /// long.</param>
    /// <returns>The length of the text in bytes.</returns>
    internal static int ReadHidden(Func<ConsoleKeyInfo> next, byte[] buffer)
    {
        char[] typed = GC.AllocateArray<char>(buffer.Length, pinned: true);
        int length = 0;
        try
        {
            for (ConsoleKeyInfo key = next(); key.Key != ConsoleKey.Enter; key = next())
            {
                if (key.Key == ConsoleKey.Backspace)
                {
                    length -= length > 1 && char.IsLowSurrogate(typed[length - 1]) ? 2 : Math.Min(length, 1);
                }
                else if (key.Key == ConsoleKey.Escape)
                {
                    length = 0;
                }
                else if ((!char.IsControl(key.KeyChar) || key.KeyChar == '\t') && length < typed.Length)
                {
                    typed[length++] = key.KeyChar;
                }
            }

            Encoding.UTF8.GetEncoder().Convert(typed.AsSpan(0, length), buffer, flush: true, out _, out int bytes, out bool isWhole);
            return isWhole ? bytes : buffer.Length;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(typed.AsSpan()));
        }
    }

    public void Write(string text) => Console.Error.Write(text);

    public int ReadLine(byte[] buffer)
    {
        if (!_isHidden)
        {
            string line = Console.ReadLine() ?? "";
            return Encoding.UTF8.TryGetBytes(line, buffer, out int bytes) ? bytes : buffer.Length;
        }

        int length = ReadHidden(() => Console.ReadKey(intercept: true), buffer);
        Write("\n");
        return length;
    }

    /// <inheritdoc/>
    /// <remarks>Windows pauses no programs.</remarks>
    public IDisposable Repeat(Action ask) => new Shown(this);

    public IDisposable Hide(Action ask)
    {
        _isHidden = true;
        return new Shown(this);
    }

    public void Dispose() { }

    private sealed class Shown(WindowsConsole console) : IDisposable
    {
        public void Dispose() => console._isHidden = false;
    }
}
