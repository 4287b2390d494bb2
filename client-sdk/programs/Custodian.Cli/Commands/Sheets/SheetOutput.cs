using Custodian.Cli.Commands.Vault.Account;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>
/// Writes what an open sheet gives. Anybody can make a sheet with a key of their choice. So the device never remembers this key, and only
/// the owner is told how to go on with it.
/// </summary>
internal sealed class SheetOutput
{
    private const string NotYours =
        "others may know this key: never enrol it, and begin no vault with it. Store what you need in a vault of your own";

    private readonly string _folder;
    private readonly VaultAccess _access;

    /// <exception cref="CommandFailedException">The folder cannot take the results.</exception>
    internal SheetOutput(string folder, VaultAccess access)
    {
        (_folder, _access) = (Path.GetFullPath(folder), access);
        VaultExportCommand.RequireEmpty(File.Exists(_folder) ? _folder : ExportPath);
    }

    private string KeyPath => Path.Combine(_folder, "private.pem");

    private string ExportPath => Path.Combine(_folder, "vault");

    private string FromBackup =>
        $"if there is a backup, custody vault export FOLDER --from FILE --root {Wording.Argument(KeyPath)} opens it";

    /// <summary>The key comes first. If the vault fails, the same command goes on with the same folder.</summary>
    internal async Task WriteAsync(SheetHolderContext call, OpenedSheet sheet, CancellationToken cancellation)
    {
        Reporter reporter = call.Caller.Reporter;
        WriteKey(reporter, sheet.PrivateKey);
        bool isUsable = sheet.IsOwn && call.Login is { } login && await MayGoOnAsync(login, sheet, cancellation);
        bool isExported = !isUsable && call.Vault is { } vault && await ExportAsync(call.Caller, vault, sheet, cancellation);
        if (!isUsable)
        {
            reporter.Warn(
                sheet.IsOwn ? "the key of this sheet does not open your present vault" : "this sheet was not opened with its owner's login",
                NotYours
            );
        }

        reporter.Result(
            new JsonObject
            {
                ["number"] = sheet.Number,
                ["key_file"] = KeyPath,
                ["vault"] = isExported ? ExportPath : null,
                ["issuer"] = sheet.Issuer,
                ["subject"] = sheet.Subject,
                ["own"] = sheet.IsOwn,
                ["may_become_root"] = isUsable,
            },
            $"the key is in {KeyPath}\n"
                + (
                    isExported
                        ? $"all that is in the vault is in {ExportPath}; it is not encrypted, so keep it where only you can read it\n"
                        : ""
                )
        );
        if (isUsable)
        {
            string command = await NewSecretAsync(call.Login!, sheet.PrivateKey, cancellation);
            reporter.Step($"next, if you printed this sheet yourself, choose a new secret: {command}");
        }
    }

    private void WriteKey(Reporter reporter, SecretBytes key)
    {
        PrivateFolder.Create(_folder);
        if (File.Exists(KeyPath))
        {
            using SecretBytes? there = FileIdentity.IsPipeOrDevice(KeyPath)
                ? null
                : SecretFile.Read(KeyPath, content => new SecretBytes(content));
            _ =
                there?.FixedTimeEquals(key) == true
                    ? there
                    : throw new CommandFailedException(ExitCode.Output, "output", $"{KeyPath} has another content", "name a new folder");
            return;
        }

        using PrivateFile file = PrivateFile.Claim(KeyPath, overwrite: false);
        reporter.WarnIfUnsynced(key.WithBytes(bytes => file.Commit(bytes)));
    }

    /// <summary>Whether the key opens the login's vault, or the login has none.</summary>
    private async Task<bool> MayGoOnAsync(KeyCommandContext login, OpenedSheet sheet, CancellationToken cancellation)
    {
        try
        {
            await using VaultForKeyCommand? vault = VaultForKeyCommand.Find(login, _access);
            return vault is null
                || !await vault.HasAccountAsync(cancellation)
                || await SheetOwner.Servers(login, vault).MayBecomeRootAsync(sheet, cancellation);
        }
        catch (Exception error) when (error is VaultException or CommandFailedException)
        {
            throw AfterKey(error);
        }
    }

    /// <summary>Returns false if the vault knows no such sheet: its owner may have none.</summary>
    private async Task<bool> ExportAsync(Caller caller, VaultPlace place, OpenedSheet sheet, CancellationToken cancellation)
    {
        VaultOptions options = new()
        {
            Vault = place.Id,
            Address = place.Address,
            Pins = place.Pins,
            Authorities = place.Authorities,
            Token = _ => throw new InvalidOperationException("a sheet needs no login"),
            TimeProvider = caller.Environment.Time,
        };
        try
        {
            using VaultClient vault = await VaultClient.OpenWithSheetAsync(
                sheet,
                caller.Environment.Timeouts.AppliedTo(options),
                cancellation
            );
            await VaultExportCommand.WriteAsync(vault, caller.Reporter, ExportPath, cancellation);
            return true;
        }
        catch (VaultException closed) when (closed.Cause == VaultCause.PassRejected || closed.Failure == VaultFailure.WrongRoot)
        {
            caller.Reporter.Warn(
                $"the vault {place.Id} does not open with this sheet",
                "keep the key: with the owner's login, it may open the vault in the app. Or the owner has no vault, or gave it another key; "
                    + FromBackup
            );
            return false;
        }
        catch (VaultException refused) when (refused is { Cause: VaultCause.TokenRejected, ClockAhead: null })
        {
            // The sheet has signed the token, so the usual advice to log in again cannot help.
            throw AfterKey(refused, "check this device's date, time and time zone; if they are right, tell the makers of the app");
        }
        catch (VaultException error)
        {
            throw AfterKey(error);
        }
    }

    private CommandFailedException AfterKey(Exception error, string? hint = null)
    {
        CommandFailedException failure = Failures.Of(error);
        string code = error is VaultException { ClockAhead: not null } ? "wrong_clock" : failure.Code;
        string next = (hint ?? failure.Hint) is { } first ? $"{first}; {FromBackup}" : FromBackup;
        return new(failure.ExitCode, code, $"the key is in {KeyPath}, but the vault did not open: {failure.Message}", next)
        {
            Details = [new("key_file", KeyPath)],
        };
    }

    /// <summary>The command for a new secret, as with any file that has the key.</summary>
    private async Task<string> NewSecretAsync(KeyCommandContext login, SecretBytes key, CancellationToken cancellation)
    {
        string tokens = login.State?.IsLoggedIn == true ? "" : " --tokens PATTERN";
        AccountDescription held = await login.Client.DescribeAsync(progress: null, cancellation);
        bool hasOwnerKey = login.State is { FreshStart: null } state && state.HasOwnerKeyOf(held.Attempts);
        if (!hasOwnerKey && login.State is { FreshStart: null } && key.WithBytes(VaultRoots.MadeFor) == RootHolder.Custodians)
        {
            await VaultForKeyCommand.TryAsync(
                login,
                async (servers, either) => hasOwnerKey = await servers.CanChangeForgottenSecretAsync(key, either),
                cancellation
            );
        }

        string command =
            held.Absence is RecordNotFoundException ? "enroll"
            : hasOwnerKey ? "change-secret --forgotten --key"
            : "start-over";
        return $"custody {command} {Wording.Argument(KeyPath)}{tokens}";
    }
}
