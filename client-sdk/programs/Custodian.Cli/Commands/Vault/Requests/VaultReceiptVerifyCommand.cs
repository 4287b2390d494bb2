using Custodian.Cli.State.Setup;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary><c>custody vault receipt verify</c>.</summary>
internal static class VaultReceiptVerifyCommand
{
    private const string Details = """
        It needs no network, no login and no setup. Take the file for --keys from the operator of the vault, never from whoever shows you the
        receipt. By default, the command uses the keys that custody setup took. Without keys, it cannot tell a real receipt from a made-up one,
        and exits with 1.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = FileArgument.Argument<string>("FILE", "the receipt");
        Option<string> keys = new("--keys") { Description = "the public keys of the vault's log", HelpName = "FILE" };
        DocumentedCommand command = new("verify", "check a receipt, and show what it proves", Details) { file, keys };
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            string json = await ReadAsync(parsed.GetRequiredValue(file), cancellation);
            VaultReceipt receipt = Check(json, LogKeyFiles.OfVault(environment, parsed.GetValue(keys)));
            if (receipt.Confirmation is null)
            {
                reporter.ExitStatus = ExitCode.Failed;
                reporter.Warn(
                    "anybody could have made this receipt: the vault's signature was not checked",
                    $"add --keys FILE with the keys of the log of {receipt.Vault}; its operator has that file"
                );
            }

            reporter.Result(ReceiptReport.ToJson(receipt), ReceiptReport.Text(receipt));
        });
        return command;
    }

    private static VaultReceipt Check(string json, CustodianLogKeys? keys)
    {
        try
        {
            return keys is null ? VaultReceipt.ReadUnconfirmed(json) : VaultReceipt.Verify(json, keys);
        }
        catch (FormatException wrong)
        {
            throw new CommandFailedException(
                ExitCode.Failed,
                "receipt_invalid",
                $"this file proves nothing: {wrong.Message}",
                "ask for the receipt again, unchanged; if it is the same, name the keys of its vault with --keys FILE"
            );
        }
    }

    /// <summary>Reads no more than a receipt can have: the file may be a pipe, or something huge.</summary>
    private static async Task<string> ReadAsync(string path, CancellationToken cancellation)
    {
        try
        {
            await using FileStream stream = UserFile.Open(path);
            byte[] bytes = new byte[Receipt.MaxLength + 1];
            int length = await stream.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, cancellation);
            TooLargeException.ThrowIfPast(path, length, Receipt.MaxLength);
            return InvitationText.Decode(bytes.AsSpan(0, length));
        }
        catch (Exception error) when (error is (IOException and not TooLargeException) or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Usage($"the receipt {path} cannot be read: {Wording.OfFile(error)}");
        }
    }
}
