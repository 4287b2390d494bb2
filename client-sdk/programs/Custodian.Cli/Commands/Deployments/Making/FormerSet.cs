using Custodian.Protocol.Log;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A set that people use now.</summary>
/// <param name="Cards">Its nodes in the order of the file, gone ones included. A retired node that sends no card any more keeps this
/// one.</param>
internal sealed record FormerSet(CustodianSet Set, JsonObject Json, ImmutableArray<Card> Cards)
{
    /// <summary>Whether it comes from <c>set.from</c>. Then a retired node may be missing in the description by oversight.</summary>
    internal bool IsAdopted { get; init; }

    /// <summary>Reads a set file and the certificates that it names.</summary>
    /// <exception cref="CommandFailedException">It cannot be used.</exception>
    internal static FormerSet Read(string file, IReadOnlyDictionary<NodeId, ImmutableArray<NoteKey>> logKeys)
    {
        string text = InputFile.Read(file);
        var root = Section.Parse(file, text);
        try
        {
            var set = CustodianSet.ParseEmbedded(text, name => InputFile.Read(root.PathOf(name)));
            return new FormerSet(set, root.Json, [.. root.Json["nodes"]!.AsArray().Select(entry => CardOf(set, entry!))]);
        }
        catch (CustodianSetException wrong)
        {
            throw CommandFailedException.Usage($"{file} is no set file: {string.Join("; ", wrong.Mistakes)}");
        }

        Card CardOf(CustodianSet set, JsonNode entry)
        {
            CustodianNode node = set.Nodes.Concat(set.Gone).First(node => node.Id.Value == (string?)entry["node_id"]);
            string pem = string.Concat(node.Authorities.Select(authority => authority.ExportCertificatePem() + "\n"));
            NodeCard card = new(node.Id.Value, [set.Id.Value], entry.AsObject(), pem.Length == 0 ? null : pem);
            return new Card(card, logKeys.GetValueOrDefault(node.Id, []));
        }
    }
}
