using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>The key that <c>custody enroll</c> makes for a person who has none.</summary>
internal static class FirstKey
{
    internal const string OptionName = "--new-key";

    private const string UsualName = "private.pem";

    /// <summary>Offers to make a key. Returns the name of its file.</summary>
    /// <exception cref="CommandFailedException">The person does not want a new key.</exception>
    internal static async Task<string> AskAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        string question = $"you named no key file\nshall custody make a new key, in {UsualName}? type yes or no: ";
        return Wording.IsYes(await LeftoverRemoval.AskAsync(call, question, cancellation))
            ? UsualName
            : throw CommandFailedException.Usage(
                "nothing was enrolled",
                $"custody enroll FILE keeps a key that you have; custody enroll {OptionName} FILE makes one"
            );
    }

    /// <summary>Reserves the path for the new key's file. An existing file is never replaced.</summary>
    /// <exception cref="CommandFailedException">The path exists already, or cannot be written.</exception>
    internal static PrivateFile Claim(string path) =>
        Path.Exists(path)
            ? throw new CommandFailedException(
                ExitCode.Output,
                "output",
                $"nothing was changed: {path} is there already",
                $"if it is your key, run custody enroll {Wording.Argument(path)}; else name another file with {OptionName}"
            )
            : PrivateFile.Claim(path, overwrite: false);

    /// <summary>
    /// Refuses to generate a key for a person who has a vault: the new key would not open it, and they would believe that it does. Also
    /// refuses if the vault does not answer.
    /// </summary>
    /// <exception cref="CommandFailedException">The person has a vault, or may have one.</exception>
    internal static async Task RefuseVaultAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        await using VaultForKeyCommand? vault =
            call.SavedVault?.HasOwnRoot != true && SavedVault.IsAny(call.Environment)
                ? VaultForKeyCommand.FindToProtect(call, new VaultAccess())
                : null;
        if (vault is not null && await vault.AskAsync(cancellation) is { } cause)
        {
            call.Caller.Object(Objections.VaultUnknown.Because(cause));
        }

        call.Caller.Object(call.Keyrings is { HasAccount: true } ? [Objections.VaultExists] : []);
    }

    /// <summary>
    /// Writes the new key's file, after the enrolment. If the command crashes before this step, <c>custody recover</c> still gets the key.
    /// </summary>
    /// <exception cref="CommandFailedException">The key file cannot be written.</exception>
    internal static void Write(KeyCommandContext call, PrivateFile file, SecretBytes key)
    {
        try
        {
            call.Reporter.WarnIfUnsynced(key.WithBytes(bytes => file.Commit(bytes)));
        }
        catch (CommandFailedException failure) when (!file.IsCommitted)
        {
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                $"your custodians keep the new key, but it is not written: {failure.Message}",
                "custody recover FILE writes it"
            );
        }
    }
}
