using Custodian.Protocol.Log;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A node as a deployment needs it: its card, and the keys of its log.</summary>
internal sealed record Card(NodeCard Node, ImmutableArray<NoteKey> LogKeys)
{
    /// <exception cref="CommandFailedException">It is no card with log keys.</exception>
    internal static Card Parse(string file, string text)
    {
        var card = Section.Parse(file, text);
        try
        {
            _ = AuthoritiesOf(card);
            if (card.Part("node") is { } entry && entry.Json.ContainsKey("ca_file"))
            {
                throw entry.Wrong("ca_file", "left out: a card has its certificates in ca");
            }

            var node = NodeCard.Parse(text);
            return new Card(node, LogKeysOf(card, node.NodeId, NoteKeyType.Ecdsa, NoteKeyType.Cosignature));
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage($"{file} is no node's card: {wrong.Message}", "a card is what custodian init prints");
        }
    }

    /// <summary>The <c>ca</c> of a node's or a vault's card. Everybody will be able to read it.</summary>
    internal static string? AuthoritiesOf(Section card) =>
        !card.Json.ContainsKey("ca") ? null
        : card.Json["ca"] is JsonValue value && value.TryGetValue(out string? pem) && !pem.Contains("PRIVATE KEY", StringComparison.Ordinal)
            ? pem
        : throw card.Wrong("ca", "PEM certificates, without a private key");

    /// <summary>The <c>log_keys</c> of a node's or a vault's card. One operator must not add a key for the server of another.</summary>
    /// <param name="needed">The kinds of keys without which the other servers do not start.</param>
    internal static ImmutableArray<NoteKey> LogKeysOf(Section card, string server, params NoteKeyType[] needed)
    {
        const string Hint = "custodian card --deployment and custodian-vault card print cards with these keys";
        try
        {
            var keys = LogKeyFile.Parse(card.Part("log_keys")?.Json.ToJsonString() ?? "");
            return
                keys.Count == 1
                && keys.TryGetValue(NodeId.Parse(server), out ImmutableArray<NoteKey> own)
                && needed.All(type => own.Any(key => key.Type == type))
                ? own
                : throw card.Wrong("log_keys", $"all keys of {server}, and no others", Hint);
        }
        catch (FormatException)
        {
            throw card.Wrong("log_keys", $"the keys of the log of {server}, as the command log keys --json prints them", Hint);
        }
    }
}
