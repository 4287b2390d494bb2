using System.Security.Cryptography;
using Custodian.Cli.State;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault setup</c>.</summary>
internal static class VaultSetupCommand
{
    private const string Details = """
        Run it once on each device. The vault's file comes with the app. The private key that your custodians keep for you opens the vault too:
        name its file with --root, and leave it where it is. Without --root, the other commands get the key from your custodians, and ask for
        your secret each time.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = BareFile.Argument<string>("FILE", "the vault's file");
        Option<string> root = VaultAccess.RootOption("the private key that your custodians keep for you");
        DocumentedCommand command = new("setup", "tell this device where your vault is", Details) { file, root };
        CommandBody.Attach(command, environment, (parsed, reporter, _) =>
        {
            string? rootPath = parsed.GetValue(root);
            if (rootPath is not null)
            {
                CryptographicOperations.ZeroMemory(VaultAccess.ReadRoot(rootPath));
            }

            SavedVault vault = SavedVault.Load(parsed.GetRequiredValue(file), rootPath);
            VaultPlace place = vault.Place;
            SavedVault.RefuseCustodian(environment, place);
            vault.Write(StateFolder.Required(environment));
            reporter.Result(
                new JsonObject
                {
                    ["vault_id"] = place.Id.Value,
                    ["address"] = place.Address.ToString(),
                    ["root"] = vault.RootPath,
                },
                $"this device uses the vault {place.Id} now\n"
            );
            if (vault.RootPath is { } kept)
            {
                reporter.Step(
                    $"your custodians must keep exactly the key in {kept}, or your vault ends with this device; custody check warns if they do not"
                );
            }

            reporter.Step("next: custody vault put FILE stores something in it; log in again with custody login if you did before");
            return Task.CompletedTask;
        });
        return command;
    }
}
