using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Unicode;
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

    /// <summary>Reads the code from a file as any editor or scanner saves it.</summary>
    /// <exception cref="CommandFailedException">It is mistyped.</exception>
    internal static SheetCode Decode(ReadOnlySpan<byte> content)
    {
        Encoding encoding = EncodingOf(content);
        char[] text = GC.AllocateArray<char>(encoding.GetMaxCharCount(content.Length), pinned: true);
        try
        {
            return SheetCode.TryParse(text.AsSpan(0, encoding.GetChars(content, text)), out SheetCode? code, out SheetCodeFault fault)
                ? code
                : throw Mistyped(fault);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(text.AsSpan()));
        }
    }

    /// <summary>Without a byte-order mark, the zeros beside the first character tell. The parser drops a mark.</summary>
    private static Encoding EncodingOf(ReadOnlySpan<byte> content) =>
        content switch
        {
            [0xFF, 0xFE, 0, 0, ..] or [not 0, 0, 0, 0, ..] => Encoding.UTF32,
            [0, 0, ..] => new UTF32Encoding(bigEndian: true, byteOrderMark: false),
            [0xFF, 0xFE, ..] or [_, 0, ..] => Encoding.Unicode,
            [0xFE, 0xFF, ..] or [0, ..] => Encoding.BigEndianUnicode,
            _ when Utf8.IsValid(content) => Encoding.UTF8,
            _ => CodePagesEncodingProvider.Instance.GetEncoding(1252)!,
        };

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
