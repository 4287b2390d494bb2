using System.Security.Cryptography;
using System.Text;

namespace Custodian.Node.Hsm;

/// <summary>
/// Reads the passphrase of a clone file from the terminal, or as the next line of standard input. Spaces around it are ignored, and so is
/// the way in which a keyboard composes accents.
/// </summary>
internal static class PassphrasePrompt
{
    private const int Shortest = 16;
    private const int LongestBytes = 255;

    /// <summary>This reader knows byte order marks, and does not depend on the locale. It reads ahead, so all prompts share it.</summary>
    private static readonly Lazy<StreamReader> Input = new(() => new StreamReader(Console.OpenStandardInput(), Encoding.UTF8));

    /// <summary>Asks for the passphrase of a file that exists.</summary>
    /// <exception cref="OperatorException">There is none.</exception>
    internal static HsmPin Ask() => Encode(ReadLine("Passphrase of the clone file: "));

    /// <summary>Asks for a new passphrase; at a terminal, twice.</summary>
    /// <exception cref="OperatorException">It is too short, or the two differ.</exception>
    internal static HsmPin AskForNew()
    {
        string passphrase = ReadLine($"Choose a passphrase for the clone file, of {Shortest} characters or more: ");
        if (passphrase.Length is > 0 and < Shortest)
        {
            throw Refusal($"the passphrase needs {Shortest} characters or more, such as six random words");
        }

        return Console.IsInputRedirected || ReadLine("The same again: ") == passphrase
            ? Encode(passphrase)
            : throw Refusal("the two passphrases differ");
    }

    private static HsmPin Encode(string passphrase)
    {
        if (passphrase.Length == 0)
        {
            throw Refusal(
                "the clone file needs a passphrase; type it at a terminal, or give each passphrase as one line of standard input"
            );
        }

        if (passphrase.AsSpan().ContainsAny('\0', '\uFFFD') || Encoding.UTF8.GetByteCount(passphrase) > LongestBytes)
        {
            throw Refusal($"the passphrase must be text in UTF-8, of at most {LongestBytes} bytes");
        }

        byte[] bytes = Encoding.UTF8.GetBytes(passphrase);
        var encoded = new HsmPin(bytes);
        CryptographicOperations.ZeroMemory(bytes);
        return encoded;
    }

    private static string ReadLine(string prompt)
    {
        if (Console.IsInputRedirected)
        {
            Terminal.Note("reading the passphrase of the clone file from standard input");
            return Normalise(Input.Value.ReadLine() ?? "");
        }

        // The first look at the keyboard switches the echo off. That must come before the prompt.
        _ = Console.KeyAvailable;
        Console.Error.Write(prompt);
        var typed = new StringBuilder();
        for (ConsoleKeyInfo key; (key = Console.ReadKey(intercept: true)).Key != ConsoleKey.Enter; )
        {
            if (key.Key == ConsoleKey.Backspace)
            {
                typed.Length = Math.Max(0, typed.Length - 1);
            }
            else if (!char.IsControl(key.KeyChar))
            {
                typed.Append(key.KeyChar);
            }
        }

        Console.Error.WriteLine();
        return Normalise(typed.ToString());
    }

    private static string Normalise(string text) => text.Trim().Normalize(NormalizationForm.FormC);

    private static OperatorException Refusal(string why) => new($"{why}; nothing was changed", ExitCode.Usage);
}
