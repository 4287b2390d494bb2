using System.Buffers;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Files;

/// <summary>
/// Tells texts that people write, such as a README, from private keys in a form that <c>custody</c> does not know. It knows nothing of how
/// a text was made, so it can be wrong both ways.
/// </summary>
internal static class PlainText
{
    /// <summary>Hardly any word is so long, and 16 random characters nearly always have a digit among them.</summary>
    private const int LongRun = 16;

    /// <summary>Not even a compound name is so long.</summary>
    private const int LongestName = 32;

    private static readonly SearchValues<byte> s_blanks = SearchValues.Create(" \t\r\n\f"u8);
    private static readonly SearchValues<byte> s_digits = SearchValues.Create("0123456789"u8);
    private static readonly SearchValues<byte> s_lettersAndDigits = SearchValues.Create(
        "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"u8
    );

    /// <summary>Whether a file of no known format is a text without anything that looks random, and no recovery phrase.</summary>
    internal static bool IsIn(ReadOnlySpan<byte> content)
    {
        ReadOnlySpan<byte> text = content.Trim(" \t\r\n\f"u8);
        bool isOneLongWord = text.Length >= LongRun && !text.ContainsAny(s_blanks);
        return RootSpellings.IsText(text) && !isOneLongWord && !HasRandomRun(text) && !IsPhrase(text);
    }

    /// <summary>Whether it is words with blanks between them, and nothing that looks random. A recovery phrase is such words, too.</summary>
    internal static bool AreWords(ReadOnlySpan<byte> content) =>
        RootSpellings.IsText(content) && content.Trim(" \t\r\n\f"u8).ContainsAny(s_blanks) && !HasRandomRun(content);

    /// <summary>Whether there is a key in base64, hexadecimal digits or the like.</summary>
    private static bool HasRandomRun(ReadOnlySpan<byte> text)
    {
        while (text.IndexOfAny(s_lettersAndDigits) is >= 0 and var start)
        {
            text = text[start..];
            int end = text.IndexOfAnyExcept(s_lettersAndDigits);
            ReadOnlySpan<byte> run = end < 0 ? text : text[..end];
            if (run.Length >= LongestName || (run.Length >= LongRun && run.ContainsAny(s_digits)))
            {
                return true;
            }

            text = text[run.Length..];
        }

        return false;
    }

    /// <summary>Wallets write a key as 12 to 33 words in small letters. People number them.</summary>
    private static bool IsPhrase(ReadOnlySpan<byte> text)
    {
        int words = 0;
        foreach (Range range in text.SplitAny(s_blanks))
        {
            ReadOnlySpan<byte> word = text[range].TrimStart("0123456789.):"u8);
            words += word.IsEmpty ? 0 : 1;
            foreach (byte b in word)
            {
                if (b is not ((>= (byte)'a' and <= (byte)'z') or >= 0x80))
                {
                    return false;
                }
            }
        }

        return words is >= 12 and <= 33;
    }
}
