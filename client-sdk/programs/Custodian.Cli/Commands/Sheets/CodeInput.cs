using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>Where the code of a sheet comes from: the terminal, a file, or standard input. No message repeats it.</summary>
internal static class CodeInput
{
    /// <summary>The option that names the file.</summary>
    internal const string OptionName = "--code-file";

    private const int Tries = 5;
    private const string Instead = $"run it in a terminal, or name a file with the code: {OptionName} FILE, or - for standard input";

    /// <summary>The code, for the caller to dispose.</summary>
    /// <param name="path">Its file, <c>-</c> for standard input, or null to ask.</param>
    /// <exception cref="CommandFailedException">It cannot be read, or is mistyped.</exception>
    internal static async Task<SheetCode> ReadAsync(CommandEnvironment environment, string? path, CancellationToken cancellation) =>
        path switch
        {
            null => await AskAsync(environment, cancellation),

            // A pipe's read does not notice a cancellation by itself.
            "-" => await Task.Run(() => SecretFile.Read(CommandEnvironment.InputName, environment.Input, Decode), cancellation)
                .WaitAsync(cancellation),
            _ => SecretFile.Read(path, Decode),
        };

    /// <summary>Reads the code from a file, which is a <see cref="FileText"/>. The parser drops a byte-order mark.</summary>
    /// <exception cref="CommandFailedException">It is mistyped, or the file has another encoding.</exception>
    internal static SheetCode Decode(ReadOnlySpan<byte> content)
    {
        Encoding encoding = FileText.EncodingOf(content);
        char[] text = GC.AllocateArray<char>(encoding.GetMaxCharCount(content.Length), pinned: true);
        try
        {
            ReadOnlySpan<char> decoded = text.AsSpan(0, encoding.GetChars(content, text));

            // UTF-16 without a byte-order mark is valid UTF-8, in which every other character is zero.
            return SheetCode.TryParse(decoded, out SheetCode? code, out SheetCodeFault fault)
                ? code
                : throw (decoded.Contains('\0') ? NoUtf8() : Mistyped(fault));
        }
        catch (DecoderFallbackException)
        {
            throw NoUtf8();
        }
        finally
        {
            CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(text.AsSpan()));
        }
    }

    private static CommandFailedException NoUtf8() =>
        CommandFailedException.Usage("the file with the code is no text in UTF-8", "save it as UTF-8");

    private static async Task<SheetCode> AskAsync(CommandEnvironment environment, CancellationToken cancellation)
    {
        using Terminal terminal = Terminal.Open(environment.TerminalPath, Instead);
        terminal.Write("type the code from the sheet: 7 groups of 4 letters and digits. What you type is not shown\n");
        for (int tries = 1; ; tries++)
        {
            using SecretText? typed = await terminal.AskSecretOrNothingAsync("code", cancellation);
            if (SheetCode.TryParse(typed is null ? [] : typed.Span, out SheetCode? code, out SheetCodeFault fault))
            {
                return code;
            }

            terminal.Write(tries < Tries ? $"{Mistyped(fault).Message}; type it again\n" : throw Mistyped(fault));
        }
    }

    private static CommandFailedException Mistyped(SheetCodeFault fault) =>
        new(
            ExitCode.Usage,
            "mistyped_code",
            "the code is mistyped: "
                + fault switch
                {
                    SheetCodeFault.Character => "it has a character that no code has, such as U",
                    SheetCodeFault.Length => "it should have 28 letters and digits",
                    _ => "a character is wrong, or two are swapped",
                },
            "nothing was sent; compare it with the sheet. Letter case, blanks and hyphens do not matter"
        )
        {
            Details = [new("fault", NodeReport.Name(fault))],
        };
}
