using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// A note in a new key's record that names the record which it replaces. With it, any device can continue an interrupted replacement
/// (new-key.md section 5). The note is the content type in the record's encrypted envelope, so no node can read or change it. A thief who
/// knows a secret can forge such a note under that secret.
/// </summary>
/// <param name="Former">The record of the stolen key.</param>
/// <param name="HasVault">Whether the stolen key opened a vault.</param>
/// <param name="WasMade">Whether an SDK, the web app or <c>custody</c> had generated the stolen key.</param>
internal sealed record ReplacementTag(RecordId Former, bool HasVault, bool WasMade)
{
    private const string Start = "application/octet-stream; replaces=";
    private const string Vault = "; vault=1";
    private const string Made = "; made=1";
    private const int IdLength = 2 * RecordId.Size;

    internal string ContentType => $"{Start}{Former}{(HasVault ? Vault : "")}{(WasMade ? Made : "")}";

    /// <summary>
    /// Returns a record's note of which record it replaces, if a threshold of nodes still show that former record; else null. The key
    /// replacement is then unfinished. Fewer nodes are not enough: after a second theft, a few lying nodes could make the device resume the
    /// first replacement, and so keep a stolen key.
    /// </summary>
    internal static ReplacementTag? Unfinished(string contentType, IEnumerable<LeftoverRecord> beside) =>
        Parse(contentType) is { } tag && beside.Any(other => other.IsHeld && other.Record.Id == tag.Former) ? tag : null;

    /// <summary>Reads <see cref="ContentType"/>; null for any other text.</summary>
    internal static ReplacementTag? Parse(string text)
    {
        if (text.Length < Start.Length + IdLength || !text.Substring(Start.Length, IdLength).All(char.IsAsciiHexDigit))
        {
            return null;
        }

        ReplacementTag tag = new(
            RecordId.Read(Convert.FromHexString(text.AsSpan(Start.Length, IdLength))),
            text.Contains(Vault, StringComparison.Ordinal),
            text.Contains(Made, StringComparison.Ordinal)
        );
        return tag.ContentType == text ? tag : null;
    }
}
