using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>The options with which the owner of sheets names the key and the vault.</summary>
internal sealed class SheetOwner
{
    private readonly VaultAccess _access = new();

    private readonly Option<string> _key = new("--key")
    {
        Description = "your private key; by default the file that opens your vault on this device",
        HelpName = "FILE",
    };

    /// <summary>Adds the options.</summary>
    internal SheetOwner(Command command)
    {
        command.Add(_key);
        _access.AddVaultTo(command);
    }

    /// <summary>The servers that keep sheets and their passes.</summary>
    internal static UserServers Servers(KeyCommandContext call, VaultForKeyCommand? vault) =>
        new() { Custodians = call.Client, Vault = vault?.Options };

    /// <summary>Refuses a page that would replace a file of the command, such as the key.</summary>
    /// <exception cref="CommandFailedException">It would.</exception>
    internal void RequireOther(KeyCommandContext call, string page)
    {
        string?[] inputs = [call.Parsed.GetValue(_key), SavedPath(call.Environment), call.Parsed.GetValue<string>(VaultAccess.VaultName)];
        DistinctFiles.Require(
            [new NamedFile("the page", page)],
            [
                .. call.Environment.Redirected,
                .. call.Inputs,
                .. inputs.OfType<string>().Select(path => new NamedFile("your key or your vault's file", path)),
            ]
        );
    }

    /// <summary>The owner's vault, for the caller to dispose; null if there is none.</summary>
    internal VaultForKeyCommand? FindVault(KeyCommandContext call) => VaultForKeyCommand.Find(call, _access);

    /// <summary>The file of that vault.</summary>
    internal SavedVault VaultFile(KeyCommandContext call) => _access.Vault(call.Caller);

    /// <summary>The key from its file, for the caller to dispose; null if this device has none. It asks nobody.</summary>
    /// <exception cref="CommandFailedException">The file of <c>--key</c> cannot be used.</exception>
    internal SecretBytes? FindKey(KeyCommandContext call)
    {
        string? path = call.Parsed.GetValue(_key) ?? (call.State is null || call.Caller.PassesSecret ? null : SavedPath(call.Environment));
        return path is null ? null : SecretFile.Read(path, content => Copy(path, content));
    }

    /// <summary>The key from its file, or else from the custodians, for the caller to dispose.</summary>
    /// <exception cref="CommandFailedException">It cannot be had.</exception>
    internal async Task<SecretBytes> RequireKeyAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        if (FindKey(call) is { } key)
        {
            return key;
        }

        await call.RequireLoginAsync(cancellation);
        using VaultRoot root = await RootCustody.RecoverAsync(call, cancellation);
        call.Progress.Pause();
        return root.IsKept && !VaultRoots.IsWalkUnfinished(root.Recovery!)
            ? new SecretBytes(root.Bytes)
            : throw new CommandFailedException(
                ExitCode.Conflict,
                "newer_key",
                "nothing was changed: a change of your key has not finished",
                "run custody check with your latest secret; if custody stolen was interrupted, run it again"
            );
    }

    private static string? SavedPath(CommandEnvironment environment) =>
        SavedVault.Find(environment)?.RootPath is { } root && File.Exists(root) ? root : SavedKeyFile.Find(environment);

    private static SecretBytes Copy(string path, ReadOnlySpan<byte> content) =>
        content.Length is < RootSpellings.LeastLength or > Limits.MaxPayloadSize
            ? throw CommandFailedException.Usage(
                $"{path} cannot be the key of a sheet: that has {RootSpellings.LeastLength} bytes to about 63 KiB",
                "name the private key that you gave to custody enroll, or got from custody recover"
            )
            : new SecretBytes(content);
}
