using System.Text.Json;

namespace Custodian.Cli.Files.Formats;

/// <summary>The public files of this product. They lie in the same folder as a person's key.</summary>
internal static class OwnFiles
{
    /// <summary>The members that give each JSON file away: a vault's file, a set, <c>login.json</c>, a node's card, an invitation.</summary>
    private static readonly string[][] s_forms =
    [
        ["vault_id"],
        ["set_id", "nodes"],
        ["issuer", "client_id", "nodes"],
        ["node", "sets"],
        ["vault", "iss", "sub", "signing"],
    ];

    /// <summary><see cref="KeyKind.OwnFile"/> for such a file; null for others.</summary>
    internal static KeyKind? Find(ReadOnlySpan<byte> text)
    {
        bool isKit = text.StartsWith("<"u8) && text.IndexOf("custody kit 1/"u8) >= 0;
        return isKit || text.StartsWith("custodian-contact:"u8) || (text is [(byte)'{', ..] && IsOwnJson(text)) ? KeyKind.OwnFile : null;
    }

    private static bool IsOwnJson(ReadOnlySpan<byte> text)
    {
        HashSet<string> members = [];
        (int texts, int logKeys) = (0, 0);
        try
        {
            Utf8JsonReader reader = new(
                text,
                new JsonReaderOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true }
            );
            while (reader.Read())
            {
                if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 })
                {
                    members.Add(reader.GetString()!);
                }
                else if (reader.TokenType == JsonTokenType.String)
                {
                    texts++;
                    logKeys += reader.CurrentDepth == 2 && IsLogKey(reader.ValueSpan) ? 1 : 0;
                }
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return false;
        }

        return s_forms.Any(members.IsSupersetOf) || (texts > 0 && logKeys == texts);
    }

    /// <summary>A file with the keys of logs has lists of <c>NAME/log+ID+KEY</c>, and of the same for witnesses.</summary>
    private static bool IsLogKey(ReadOnlySpan<byte> value) =>
        !value.StartsWith("PRIVATE"u8) && (value.IndexOf("/log"u8) > 0 || value.IndexOf("/witness"u8) > 0);
}
