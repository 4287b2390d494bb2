using System.Security.Cryptography;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault confirm-shares</c>.</summary>
internal static class VaultConfirmSharesCommand
{
    internal const string Name = "confirm-shares";

    private const string Details = """
        A restored vault may not know what you have withdrawn since its backup, so it pauses all your shares. This command shows them, and asks
        whether your contacts may read them again. First end those that you no longer want with custody vault withdraw.
        """;

    private const int CodeLength = 32;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<string> agree = ConsentQuestion.NewOption();
        DocumentedCommand command = new(Name, "let your contacts read again after the vault was restored from a backup", Details) { agree };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            VaultShare[] paused = [.. call.Client.Shares.Where(share => share.IsPaused)];
            if (paused.Length > 0)
            {
                string text =
                    $"Your contacts will be able to read this again:\n\n  {string.Join("\n  ", RestoredVault.Describe(call, paused))}\n\n"
                    + "Check each line, because the backup may have shares that you had ended. custody vault withdraw ends them again.\n";
                byte[] hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', paused.Select(share => share.Id))));
                await ConsentQuestion.AskAsync(
                    call,
                    text,
                    Convert.ToHexStringLower(hash)[..CodeLength],
                    call.Parsed.GetValue(agree),
                    cancellation
                );
                await call.Client.ConfirmSharesAsync(cancellation);
            }

            call.Reporter.Result(
                new JsonObject { ["confirmed"] = new JsonArray([.. paused.Select(share => (JsonNode)share.Id.ToString())]) },
                paused.Length == 0 ? "none of your shares is paused\n" : "your contacts can read what you share again\n"
            );
        });
        return command;
    }
}
