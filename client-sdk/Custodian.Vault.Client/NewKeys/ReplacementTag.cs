using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// Says that a walk made a record, so that any device can continue that walk (new-key.md section 5). It is the content type in the
/// record's envelope. So no node can read or change it. A thief who knows a secret can write one under that secret.
/// </summary>
/// <param name="Former">The record of the stolen key.</param>
/// <param name="HasVault">Whether the stolen key opened a vault.</param>
/// <param name="WasMade">Whether a client had made the stolen key.</param>
internal sealed record ReplacementTag(RecordId Former, bool HasVault, bool WasMade)
{
    private const string Start = "application/octet-stream; replaces=";
    private const string Vault = "; vault=1";
    private const string Made = "; made=1";
    private const int IdLength = 2 * RecordId.Size;

    internal string ContentType => $"{Start}{Former}{(HasVault ? Vault : "")}{(WasMade ? Made : "")}";

    /// <summary>
    /// The tag of a walk that is not finished; null if there is none. A few nodes that still show the former record are not enough: after
    /// a second theft, they could make the walk keep the stolen key.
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
