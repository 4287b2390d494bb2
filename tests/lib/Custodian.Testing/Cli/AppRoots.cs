using System.Text.Json.Nodes;
using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>Roots as the web app makes them (keys.md section 2), and the set file of a service.</summary>
internal static class AppRoots
{
    internal static byte[] OfService { get; } = Make("The key of a vault, which a service keeps.");

    internal static byte[] OfCustodians { get; } = Make("The key of a vault, made by its web app.");

    internal static byte[] OfOwner { get; } = Make("The only key of a vault. Nobody can replace it.");

    /// <summary>The root, with a last line that names the present signing key of the vault.</summary>
    internal static byte[] Replacing(byte[] root, VaultClient vault) =>
        [.. root, .. Encoding.ASCII.GetBytes($"Replaces the keys of {JsonNode.Parse(vault.InvitationJson)!["signing"]}\n")];

    internal static string SetFile(string id, IReadOnlyList<CustodianNode> nodes) =>
        new JsonObject
        {
            ["set_id"] = id,
            ["threshold"] = nodes.Count / 2 + 1,
            ["nodes"] = new JsonArray([
                .. nodes.Select(node => new JsonObject
                {
                    ["node_id"] = node.Id.Value,
                    ["region"] = node.Region,
                    ["operator"] = node.Operator,
                    ["address"] = node.Address.GetLeftPart(UriPartial.Authority),
                    ["spki_sha256"] = new JsonArray([.. node.Pins.Select(pin => (JsonNode)pin)]),
                }),
            ]),
        }.ToJsonString();

    private static byte[] Make(string line) =>
        Encoding.ASCII.GetBytes($"{line} Show it to nobody, and do not edit it.\n{Convert.ToHexStringLower(Draws.Bytes(line, 32))}\n");
}
