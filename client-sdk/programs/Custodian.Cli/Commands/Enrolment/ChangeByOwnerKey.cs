using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// <c>custody change-secret</c> with an owner key in place of the old secret. The stored key cannot be read without that secret. So if the
/// person names the wrong key file, the change destroys the stored key without a copy.
/// </summary>
internal sealed class ChangeByOwnerKey(KeyCommandContext call, KeyOptions options)
{
    private string File => options.NameOf(call.Parsed);

    /// <summary>Changes the secret with the owner key that this device or the vault has stored (<c>--forgotten</c>).</summary>
    internal async Task<EnrollResult> WithStoredOwnerKeyAsync(CancellationToken cancellation)
    {
        (SecretBytes? found, AccountDescription held) = await StoredOwnerKey.FindAsync(call, cancellation);
        using SecretBytes? stored = found;
        using SecretBytes key = await options.ReadKeyAsync(call, cancellation);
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
        using SecretBytes key = await options.ReadKeyAsync(call, cancellation);
        await CheckAsync(key, await call.Client.DescribeAsync(call.Progress, cancellation), cancellation);
        return await ReplaceAsync(ownerKey, key, cancellation);
    }

    /// <summary>Checks that the change loses no key and no vault by mistake. Returns whether the custodians already keep the key.</summary>
    /// <exception cref="CommandFailedException">A key or a vault could be lost.</exception>
    private async Task<Tristate> CheckAsync(SecretBytes key, AccountDescription held, CancellationToken cancellation)
    {
        Tristate isSame = held.Record is { } record ? await CompareAsync(record.Id, key, cancellation) : Tristate.Unknown;
        using KnownKeys known = new(call.State, call.Environment);
        SecretBytes? former = isSame == Tristate.No ? known.Of(held.Record!.Id) : null;
        LeftoverRecord[] unread = LeftoverRemoval.Unread(call, held.Leftovers, key);

        // If the custodians certainly keep no key, the change cannot destroy one.
        bool isPresentUnknown = isSame != Tristate.Yes && former is null && held.Absence is not RecordNotFoundException;
        KeyDestruction change = new(former is null ? [] : [former], isPresentUnknown || unread is not [], [key]);
        Objection[] ofKey =
            isSame == Tristate.No ? [Objections.AnotherKey.About(File)]
            : !isPresentUnknown ? []
            : held.Record is null && !call.Caller.Has(Objections.ReplaceKey) ? throw held.Absence!
            : [Objections.KeyUnchecked.About(File, Wording.Argument(call.Parsed.GetRequiredValue(options.File)))];
        Objection[] ofVaults = await VaultGuard.OfChangeAsync(call, change, unread is not [], cancellation);
        await call.ObjectAsync([.. ofKey, .. ofVaults, .. LeftoverRemoval.ObjectionTo(unread)], cancellation);
        return isSame;
    }

    /// <summary>A device that never saw the record asks the vault, which keeps the record's owner key under the record's key.</summary>
    private async Task<Tristate> CompareAsync(RecordId record, SecretBytes key, CancellationToken cancellation)
    {
        Tristate isSame = call.Holds(record, key);
        if (isSame == Tristate.Unknown && key.WithBytes(VaultRoots.MadeFor) == RootHolder.Custodians)
        {
            await VaultForKeyCommand.TryAsync(call, AskAsync, cancellation, VaultForKeyCommand.FindToProtect);
        }

        return isSame;

        async Task AskAsync(UserServers servers, CancellationToken either) =>
            isSame = servers.Vault is not null && await servers.CanChangeForgottenSecretAsync(key, either) ? Tristate.Yes : isSame;
    }

    private Task RequireConfirmationAsync(Tristate isSame, CancellationToken cancellation)
    {
        string effect =
            isSame == Tristate.Yes
                ? $"{File} is the key that your custodians keep"
                : $"your custodians will destroy the key that they have, and keep {File}";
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
        using SecretText secret = await call.Secrets.AskNewAsync("new secret", cancellation);
        return await OwnerKeyInVault.ReplaceAsync(
            call,
            key,
            bytes => call.Client.ReplaceAsync(ownerKey, bytes, secret.Span, options.Beside(call.Parsed), call.Progress, cancellation),
            cancellation
        );
    }
}
