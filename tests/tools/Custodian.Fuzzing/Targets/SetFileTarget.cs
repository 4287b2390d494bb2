using Custodian.Client;

namespace Custodian.Fuzzing.Targets;

/// <summary>A set file. Its values, written as a new file, must give the same fingerprint.</summary>
internal sealed class SetFileTarget : Target
{
    private const string CaFile = "ca.pem";

    private static readonly string Certificate = Vectors.Released("deployment/out/1/published/vault-ca.pem");

    internal override IEnumerable<byte[]> Seeds()
    {
        JsonNode set = JsonNode.Parse(Vectors.Released("custodians.json"))!;
        yield return Utf8(set.ToJsonString());

        // The same with all other fields. It has no certificates, because reading them takes most of the time.
        foreach (JsonNode node in set.Rows("nodes"))
        {
            node.AsObject().Remove("ca_file");
        }

        (set["min_threshold"], set["allow_shared_regions"], set["allow_dominant_operator"]) = (1, false, false);
        set["nodes"]![0]!["spki_sha256"] = new JsonArray(Convert.ToBase64String(new byte[32]));
        set["nodes"]![1]!["address"] = "https://[::1]:443/";
        (set["nodes"]![2]!["address"], set["nodes"]![2]!["retired"]) = ("https://gone.invalid:1", true);
        yield return Utf8(set.ToJsonString());
    }

    internal override bool Accepts(byte[] input)
    {
        if (Unless<CustodianSetException, CustodianSet>(() => Read(Text(input))) is not { } set)
        {
            return false;
        }

        Require(set.Threshold <= set.Participants.Length, "the participants can reach the threshold");
        Require(2 * set.Threshold > set.Participants.Length, "the threshold is a majority");
        string again = CustodianSet.Fingerprint(Read(JsonOf(set).ToJsonString()), login: null);
        Require(again == CustodianSet.Fingerprint(set, login: null), "the values give the same set");
        return true;
    }

    private static CustodianSet Read(string json) =>
        CustodianSet.ParseEmbedded(json, name => name == CaFile ? Certificate : throw new FileNotFoundException());

    private static JsonObject JsonOf(CustodianSet set) =>
        new()
        {
            ["set_id"] = set.Id.Value,
            ["threshold"] = set.Threshold,
            ["min_threshold"] = set.MinThreshold,
            ["allow_shared_regions"] = true,
            ["allow_dominant_operator"] = true,
            ["nodes"] = new JsonArray([.. set.Listed.Select(JsonOf)]),
        };

    private static JsonObject JsonOf(CustodianNode node)
    {
        JsonObject json = new()
        {
            ["node_id"] = node.Id.Value,
            ["region"] = node.Region,
            ["operator"] = node.Operator,
            ["address"] = $"https://{node.Address.Host}:{node.Address.Port}",
            ["retired"] = node.Retired,
            ["spki_sha256"] = new JsonArray([.. node.Pins.Select(pin => JsonValue.Create(pin))]),
        };
        if (!node.Authorities.IsEmpty)
        {
            json["ca_file"] = CaFile;
        }

        return json;
    }
}
