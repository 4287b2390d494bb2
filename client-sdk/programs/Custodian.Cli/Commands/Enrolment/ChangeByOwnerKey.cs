using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// <c>custody change-secret</c> with an owner key in place of the old secret. The stored key cannot be read without that secret. So if the
/// person names the wrong key file, the change destroys the stored key without a copy.
/// </summary>
/// <param name="mayReplace">Whether the person means to give the custodians another key.</param>
internal sealed class ChangeByOwnerKey(KeyCommandContext call, KeyOptions options, bool mayReplace)
{
    internal const string ReplaceKeyName = "--replace-key";

    private string File => options.NameOf(call.Parsed);

    /// <summary>Changes the secret with the owner key that this device or the vault has stored (<c>--forgotten</c>).</summary>
    internal async Task<EnrollResult> WithStoredOwnerKeyAsync(CancellationToken cancellation)
    {
        (SecretBytes? found, AccountDescription held) = await StoredOwnerKey.FindAsync(call, cancellation);
        using SecretBytes? stored = found;
        using SecretBytes key = options.ReadKey(call);
        using SecretBytes? ofVault = stored is null ? await VaultForKeyCommand.FindOwnerKeyAsync(call, key, cancellation) : null;
        SecretBytes ownerKey = stored ?? ofVault ?? throw Failures.NoOwnerKeyHere();

        // An owner key from the vault needs no check of the key file. It is found only if the file holds the record's own key, and there is
        // no other record. So the change destroys no key.
        Tristate isSame = ofVault is not null ? Tristate.Yes : await CheckAsync(key, held, cancellation);
        await RequireConfirmationAsync(isSame, cancellation);
        return await ReplaceAsync(ownerKey, key, cancellation);
    }

    /// <summary>Changes the secret with the owner key from a file (<c>--owner-key</c>).</summary>
    internal async Task<EnrollResult> WithOwnerKeyFileAsync(string path, CancellationToken cancellation)
    {
        using SecretBytes ownerKey = OwnerKeyFile.Read(path);
        using SecretBytes key = options.ReadKey(call);

        // A script that uses --set skips this query. It has no saved state to compare the key with, and cannot be asked to confirm.
        AccountDescription? held =
            call.State is null && call.Caller.IsScript ? null : await call.Client.DescribeAsync(call.Progress, cancellation);
        Tristate isSame = await CheckAsync(key, held, cancellation);
        if (isSame == Tristate.Unknown && !mayReplace && !call.Caller.IsScript)
        {
            call.Reporter.Warn(CannotBeChecked, "if you are not sure of the file, press Ctrl-C");
        }

        return await ReplaceAsync(ownerKey, key, cancellation);
    }

    private string CannotBeChecked =>
        $"this device cannot check whether {File} is the key that your custodians keep: if it is another one, they destroy theirs";

    /// <summary>
    /// Checks that the change loses no key and no vault by mistake. Returns whether the custodians already keep the given key.
    /// </summary>
    /// <exception cref="CommandFailedException">A key or a vault would be lost by mistake.</exception>
    private async Task<Tristate> CheckAsync(SecretBytes key, AccountDescription? held, CancellationToken cancellation)
    {
        RecordId? present = held?.Record?.Id;
        Tristate isSame = present is not null && call.State is not null ? call.State.Holds(present.Value, key) : Tristate.Unknown;
        if (isSame == Tristate.No)
        {
            options.RequirePrivate(call, key);
        }

        if (isSame == Tristate.No && !mayReplace)
        {
            call.Caller.Object(
                "another_key",
                $"{File} is not the key that your custodians keep, and nobody could get that one back afterwards",
                "name the file of your present key, such as new-key.pem after custody stolen; only if you want your custodians to destroy "
                    + $"that key and keep this one, add {ReplaceKeyName}"
            );
        }

        using KnownKeys known = new(call.State, call.Environment);
        SecretBytes? former = isSame == Tristate.No ? known.Of(present!.Value) : null;
        LeftoverRecord[] unread = LeftoverRemoval.Unread(call, held?.Leftovers ?? [], key);
        await options.Vaults.BeforeChangeAsync(call, key, isSame, former is null ? [] : [former], unread, cancellation);
        await LeftoverRemoval.ConfirmAsync(call, unread, cancellation);
        return isSame;
    }

    private Task RequireConfirmationAsync(Tristate isSame, CancellationToken cancellation)
    {
        string effect = isSame switch
        {
            Tristate.Yes => $"{File} is the key that your custodians keep",
            Tristate.No => $"your custodians will destroy the key that they have, and keep {File}",
            _ => CannotBeChecked,
        };
        call.Progress.Pause();
        return TypedConfirmation.RequireAsync(
            call.Environment,
            $"{effect}\nyou choose a new secret for it; afterwards the old one opens nothing",
            "forgotten",
            "run it in a terminal",
            cancellation
        );
    }

    private async Task<EnrollResult> ReplaceAsync(SecretBytes ownerKey, SecretBytes key, CancellationToken cancellation)
    {
        call.Progress.Pause();
        using SecretText secret = await call.Secrets.AskNewAsync("new secret", options.AllowsWeakSecret(call.Parsed), cancellation);
        return await OwnerKeyInVault.ReplaceAsync(
            call,
            key,
            bytes => call.Client.ReplaceAsync(ownerKey, bytes, secret.Span, options.Beside(call.Parsed), call.Progress, cancellation),
            cancellation
        );
    }
}
