using Custodian.Cli.Commands.Vault.Items;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault backup</c>.</summary>
internal static class VaultBackupCommand
{
    private const string Details = """
        Writes all that an export has into one encrypted file, which shows no name and no content. Your key opens it, also if the vault's
        server is gone: custody vault export FOLDER --from FILE unpacks it, and custody vault import FILE fills a vault from it. Keep the
        file away from this device, and make a new one after your key has changed.

        Only a complete backup replaces FILE, and only if FILE is an earlier backup of this vault. It does not keep the items that you have
        deleted since, so use a new name now and then. If something cannot be read, the command fails, but a new FILE has everything else.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = FileArgument.Argument<string>("FILE", "a new file or an earlier backup; - for standard output");
        DocumentedCommand command = new("backup", "write everything into one encrypted file, which outlives the vault", Details) { file };
        command.RefuseIf(
            result => IsStream(result.GetResult(file)) && OutputOptions.IsJson(result),
            "--json and - both want standard output"
        );
        command.RefuseIf(
            result => IsStream(result.GetResult(file)) && !environment.IsOutputRedirected,
            "a backup is not for the screen: name a file, or redirect the output"
        );
        VaultCommandRunner.Attach(command, environment, (call, cancellation) =>
            call.Parsed.GetRequiredValue(file) is var path and not KeyOutput.StandardOutput
                ? WriteFileAsync(call, Path.GetFullPath(path), cancellation)
                : WriteStreamAsync(call, cancellation)
        );
        return command;
    }

    private static bool IsStream(System.CommandLine.Parsing.ArgumentResult? file) => file?.Tokens is [{ Value: KeyOutput.StandardOutput }];

    private static async Task WriteFileAsync(VaultCommandContext call, string path, CancellationToken cancellation)
    {
        OverwriteRule.Require(path, overwrite: true);
        (bool isNew, string? ofLink) = (!File.Exists(path), OverwriteRule.WarningOfLink(path));
        try
        {
            await call.Client.BackupAsync(path, new TransferProgress(call.Reporter), cancellation);
        }
        catch (VaultException other) when (other.Cause == VaultCause.FileNotReplaced)
        {
            throw Objections.OtherBackup.About(path, Wording.Of(other)).Refusal();
        }
        catch (VaultException missing) when (missing.IsPartial)
        {
            throw Incomplete(missing, isNew ? $"the rest is in {path}" : $"{path} is unchanged; name a new file to save the rest", isNew);
        }
        catch (Exception error) when (error is (IOException or UnauthorizedAccessException) and not TemporaryFileException)
        {
            throw PrivateFile.Unwritable(path, error);
        }

        if (ofLink is not null)
        {
            call.Reporter.Warn(ofLink);
        }

        int count = call.Client.List().Count;
        call.Reporter.Result(
            new JsonObject { ["file"] = path, ["items"] = count },
            $"your vault ({Wording.Count(count, "item")}) is in {path}, encrypted under your key; keep a copy away from this device\n"
        );
    }

    private static async Task WriteStreamAsync(VaultCommandContext call, CancellationToken cancellation)
    {
        try
        {
            await call.Client.BackupToAsync(call.Environment.Output, new TransferProgress(call.Reporter), cancellation);
            call.Environment.Output.Flush();
        }
        catch (VaultException missing) when (missing.IsPartial)
        {
            throw Incomplete(missing, "the output has the rest, so keep your former backup too", isWritten: true);
        }
        catch (IOException error) when (error is not TemporaryFileException)
        {
            throw PrivateFile.Unwritable("standard output", error);
        }
    }

    private static CommandFailedException Incomplete(VaultException missing, string outcome, bool isWritten)
    {
        CommandFailedException failure = Failures.Of(missing);
        return new CommandFailedException(failure.ExitCode, failure.Code, failure.Message, $"{outcome}; {failure.Hint ?? "try again"}")
        {
            Details = [new("rest_is_written", isWritten)],
        };
    }
}
