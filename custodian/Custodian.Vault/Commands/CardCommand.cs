using System.CommandLine;
using Custodian.Server.Host;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault card</c>: prints what <c>custody deployment make</c> needs to know of the vault.</summary>
internal static class CardCommand
{
    internal static Command Build()
    {
        var card = new CardOptions("vault");
        return new VaultOptions().Build(
            "card",
            """
            Prints this vault's card as JSON: its name, its address and the public keys of its log. It holds nothing secret. Send it to the
            person who runs 'custody deployment make'.
            """,
            card.All,
            (parsed, configuration, _) =>
            {
                Print(configuration, card.Read(parsed, configuration));
                return Task.FromResult(ExitCode.Done);
            },
            sectionsWithFiles: ["tls"]
        );
    }

    internal static void Print(VaultConfiguration configuration, CardOptions.Reach reach) =>
        reach.Print(
            new
            {
                Vault = new
                {
                    VaultId = configuration.Name,
                    reach.Address,
                    SpkiSha256 = reach.Pins,
                },
                reach.Ca,
                LogKeys = new Dictionary<string, string[]> { [configuration.Name] = LogCommand.ReadKeys(configuration) },
            }
        );
}
