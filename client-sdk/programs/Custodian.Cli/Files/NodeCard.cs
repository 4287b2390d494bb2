using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;

namespace Custodian.Cli.Files;

/// <summary>A node's card, which its operator made with <c>custodian card</c>.</summary>
/// <param name="Sets">The sets that the node serves.</param>
/// <param name="Entry">Its entry for the set file.</param>
/// <param name="Authorities">PEM certificates for a <c>ca_file</c> of the entry; null if it needs none.</param>
internal sealed record NodeCard(string NodeId, ImmutableArray<string> Sets, JsonObject Entry, string? Authorities)
{
    /// <summary>
    /// The file, beside the set file, that those certificates go to. An operator chooses the node's name, so the name must not lead to a
    /// file of somebody else's, nor to one that another set needs: it has a part of the content's hash.
    /// </summary>
    internal string AuthoritiesFile =>
        $"custodian-{NodeId}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Authorities ?? "")))[..8]}.pem";

    /// <exception cref="CommandFailedException">It cannot be read, or is no card; names the file and what is wrong.</exception>
    internal static NodeCard Read(string path)
    {
        try
        {
            return Parse(SharedFile.ReadText(path, ReadLimit.Small));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or JsonException)
        {
            throw CommandFailedException.Unreadable(path, error, "a card is what custodian card prints");
        }
        catch (FormatException error)
        {
            throw CommandFailedException.Usage($"{path} is no node's card: {error.Message}", "a card is what custodian card prints");
        }
    }

    /// <exception cref="JsonException">It is not JSON.</exception>
    /// <exception cref="FormatException">A field is wrong; the message names it.</exception>
    internal static NodeCard Parse(string json)
    {
        var card = JsonNode.Parse(json, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false }) as JsonObject;
        if (card?["node"] is not JsonObject entry)
        {
            throw new FormatException("it has no \"node\"");
        }

        RequireEntry(entry);
        string? authorities = card["ca"] is { } ca ? Text(ca, "ca") : null;
        if (authorities is not null && !AreCertificates(authorities))
        {
            throw new FormatException("ca should be PEM certificates");
        }

        ImmutableArray<string> sets = card["sets"] is JsonArray given
            ? [.. given.Select(set => Text(set, "sets"))]
            : throw new FormatException("sets should be a list of the set_ids that the node serves");
        return new NodeCard(Text(entry["node_id"], "node_id"), sets, entry, authorities);
    }

    /// <summary>Checks the entry by the rules of set files, as the only one of a set.</summary>
    private static void RequireEntry(JsonObject entry)
    {
        try
        {
            CustodianSet.Parse(
                new JsonObject
                {
                    ["set_id"] = "card",
                    ["threshold"] = 1,
                    ["nodes"] = new JsonArray(entry.DeepClone()),
                }.ToJsonString()
            );
        }
        catch (CustodianSetException wrong)
        {
            throw new FormatException(string.Join("; ", wrong.Mistakes).Replace("nodes[0].", "", StringComparison.Ordinal));
        }
    }

    private static string Text(JsonNode? node, string field) =>
        node is JsonValue value && value.TryGetValue(out string? text) ? text : throw new FormatException($"{field} should be a text");

    private static bool AreCertificates(string pem)
    {
        try
        {
            X509Certificate2Collection found = [];
            found.ImportFromPem(pem);
            return found.Count > 0;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}
