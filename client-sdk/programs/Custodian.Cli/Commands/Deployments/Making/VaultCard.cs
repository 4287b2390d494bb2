using Custodian.Protocol.Log;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A vault's card, which its operator made with <c>custodian-vault init</c>.</summary>
/// <param name="Entry">The content of the published <c>vault.json</c>.</param>
/// <param name="Authorities">The content of its <c>ca_file</c>; null if it needs none.</param>
internal sealed record VaultCard(Section Entry, VaultPlace Place, string? Authorities, ImmutableArray<NoteKey> LogKeys)
{
    /// <summary>The name of that <c>ca_file</c>.</summary>
    internal const string AuthoritiesFile = "vault-ca.pem";

    /// <exception cref="CommandFailedException">It is no such card.</exception>
    internal static VaultCard Parse(string file, string text)
    {
        var card = Section.Parse(file, text);
        Section entry = card.RequiredPart("vault").Only("vault_id", "address", "spki_sha256");
        string? authorities = Card.AuthoritiesOf(card);
        if (authorities is not null)
        {
            entry.Json["ca_file"] = AuthoritiesFile;
        }

        try
        {
            var place = VaultPlace.Parse(entry.Json.ToJsonString(), authorities);
            return new VaultCard(entry, place, authorities, Card.LogKeysOf(card, place.Id.Value, NoteKeyType.Ecdsa));
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage($"{file} is no vault's card: {wrong.Message}", "a card is what custodian-vault init prints");
        }
    }
}
