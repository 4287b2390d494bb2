using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>A short text that a person typed, such as a date of birth. It is stored as UTF-8, without a line break at its end.</summary>
internal static class Fact
{
    /// <summary>Tells a fact from a text that was piped in. That may be a password, so no list shows it.</summary>
    internal const string Type = "text/plain; charset=utf-8";

    private const int MostCharacters = 1000;
    private const int MostShown = 60;

    internal static VaultCard Card(string name) => new(name, Type);

    internal static bool Is(VaultItem item) => item is { Card: { Type: Type, File: null }, Size: <= 3 * MostCharacters };

    /// <summary>The same bytes for the same text, whatever the system's line ends and umlauts are.</summary>
    /// <param name="field">Where the text came from, for messages.</param>
    /// <exception cref="CommandFailedException">It is empty, too long, or no text.</exception>
    internal static byte[] Encode(string field, string typed)
    {
        if (typed.EnumerateRunes().Any(IsUnreadable))
        {
            throw CommandFailedException.Usage(
                $"nothing was stored: {field} has a character that cannot be shown",
                "type the text again; check that your terminal uses UTF-8"
            );
        }

        string text = VaultCommandContext.Plain(typed.ReplaceLineEndings("\n"));
        return text.Length switch
        {
            0 => throw CommandFailedException.Usage($"nothing was stored: {field} is empty"),
            > MostCharacters => throw CommandFailedException.Usage(
                $"nothing was stored: {field} has more than {MostCharacters} characters",
                "put the text into a file, and run custody vault put FILE"
            ),
            _ => Encoding.UTF8.GetBytes(text),
        };
    }

    /// <summary>The beginning of a fact on one line; null if it cannot be read. A list must not fail for one of its entries.</summary>
    internal static async Task<string?> PreviewAsync(VaultClient client, VaultItem fact, CancellationToken cancellation)
    {
        try
        {
            (string text, _) = await ShownText.ReadAsync(into => client.GetVersionAsync(fact.Id, fact.Version, into, null, cancellation));
            Rune[] line = [.. Wording.Line(text.Replace("\n", ", ", StringComparison.Ordinal)).EnumerateRunes()];
            return line.Length > MostShown ? string.Concat(line[..(MostShown - 1)]) + "…" : string.Concat(line);
        }
        catch (Exception error) when (error is CommandFailedException or VaultException { IsTransient: false })
        {
            return null;
        }
    }

    /// <summary>Bytes of another encoding arrive as the replacement character.</summary>
    private static bool IsUnreadable(Rune rune) =>
        rune.Value is 0xFFFD or 0xFFFE || (Rune.IsControl(rune) && rune.Value is not ('\n' or '\r' or '\t'));
}
