using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>
/// Opens a vault with a root. It creates a new vault only if no variant of the root's text opens an existing vault, and the root passes the
/// checks of <see cref="NewRoot"/>.
/// </summary>
internal sealed class VaultOpening(Caller caller, VaultOptions options, VaultRoot root)
{
    private readonly RootWatch _watch = RootWatch.OfLastUser(caller.Environment);

    /// <param name="mayBegin">Whether the command stores something, and so may create the vault.</param>
    /// <exception cref="CommandFailedException">There is no vault and none may be begun, or the root is unsafe.</exception>
    /// <exception cref="VaultException">The vault does not open.</exception>
    internal async Task<VaultClient> OpenOrBeginAsync(RootCustody custody, bool mayBegin, CancellationToken cancellation)
    {
        if (mayBegin && NewRoot.PublicContent(root.Name, root.Bytes) is not null)
        {
            caller.Object(NewRoot.OfContent(root));
        }

        try
        {
            using IDisposable wait = caller.Reporter.Wait("the vault");
            return await OpenAsync(spelling => VaultClient.OpenAsync(spelling, options with { CreateAccount = false }, cancellation));
        }
        catch (VaultException none) when (none.Failure == VaultFailure.NotFound)
        {
            if (!mayBegin)
            {
                throw new CommandFailedException(
                    ExitCode.NoRecord,
                    "not_found",
                    $"this login has no vault on the server {options.Vault}",
                    "if you never had one, custody vault put FILE begins it. If you had one, log in as the same user "
                        + $"as then, and see custody vault undo-reset --help. {VaultFailures.AfterLoss}"
                );
            }

            caller.Object(await custody.OfSavedKeyFileAsync(root, cancellation));
            using IDisposable wait = caller.Reporter.Wait("the vault");
            VaultClient client = await BeginAsync(root.IsRecovered ? null : await custody.KeyOfNamedSetAsync(cancellation), cancellation);
            await custody.KeepOwnerKeyAsync(root, _watch.LastKey, options, cancellation);
            return client;
        }
    }

    /// <summary>Tries the root's exact bytes, and then each variant that an editor could have caused, such as other line ends.</summary>
    /// <param name="open">Opens an existing vault with the given bytes.</param>
    /// <exception cref="VaultException">No variant opens the vault. The error is that of the exact bytes.</exception>
    internal async Task<VaultClient> OpenAsync(Func<byte[], Task<VaultClient>> open)
    {
        VaultException? first = null;
        foreach (byte[] spelling in root.Spellings)
        {
            try
            {
                VaultClient client = await open(spelling);
                Note(client, spelling);
                WarnOfRoot(spelling);
                return client;
            }
            catch (VaultException closed) when (closed.Failure is VaultFailure.WrongRoot or VaultFailure.NotFound)
            {
                first ??= closed;
            }
        }

        throw first!;
    }

    /// <param name="ofNamedSet">The key at the custodians of <c>--set</c>. It comes before the key that this device saw last.</param>
    private async Task<VaultClient> BeginAsync(KeptKey? ofNamedSet, CancellationToken cancellation)
    {
        if (root.IsOfService)
        {
            // No vault is created under a key that was made for the service, because the service may have deleted that key together with a
            // former vault.
            throw new CommandFailedException(ExitCode.NoRecord, "not_found", "you have no vault yet", "make it in the app");
        }

        bool isOwn = !root.IsRecovered && (root.IsMadeForOwner || SavedVault.Find(caller.Environment)?.IsOwnRoot == true);
        caller.Object([
            .. NewRoot.OfContent(root),
            .. NewRoot.OfChangedFile(caller, root, _watch.LastKey),
            .. isOwn ? [] : NewRoot.OfCustody(root, ofNamedSet ?? _watch.LastKey),
        ]);
        VaultClient client = await VaultClient.OpenAsync(root.Bytes, options, cancellation);
        if (KnownVault.Find(caller.Environment, options.Vault)?.Stores.Length == 1)
        {
            _watch.Forget(options.Vault);
        }

        if (BareRoot.Is(root.Bytes))
        {
            BareRoot.Warn(caller.Reporter);
        }

        Note(client, root.Bytes);
        return client;
    }

    private void Note(VaultClient client, byte[] opened)
    {
        if (KnownVault.Find(caller.Environment, options.Vault) is not { } vault)
        {
            return;
        }

        bool isOnlyOne = !client.IsRootChanging && vault.Stores.Length == 1;
        if (isOnlyOne && root.IsMadeForOwner && _watch.LastKey?.Opens(opened) != Tristate.Yes)
        {
            // The person has switched from the custodians to their own key file in the app. So the device stops comparing this vault's root
            // with the custodians' key.
            _watch.Forget(vault.Id);
        }
        else
        {
            _watch.NoteRoot(vault.Id, opened, isOnlyOne);
        }

        if (_watch.Comparisons is var comparisons && comparisons.Of(vault.Id)?.State == RootMatch.Parted && !client.IsRootChanging)
        {
            RootReport.Warn(caller.Reporter, [vault], comparisons, comparisons.Record);
        }

        // Each login has a vault of its own. A browser may have logged the person in as another user than before.
        if (client.List().Count == 0 && vault.LoginsOf(opened) > 1)
        {
            caller.Reporter.Warn(
                "this vault is empty, but with another login this device has opened another one",
                "if items are missing, log in with custody login as the user that you were before"
            );
        }
    }

    private void WarnOfRoot(byte[] opened)
    {
        if (opened != root.Bytes)
        {
            caller.Reporter.Warn(
                $"{root.Name} opens your vault only with other line ends, or without a byte-order mark or empty lines",
                "a program has changed the file; custody copes with that, but another app may not"
            );
        }

        if (NewRoot.PublicContent(root.Name, opened) is { } content)
        {
            caller.Reporter.Warn(
                $"{root.Name} holds {content}: everybody who has it and a copy of your vault can read the vault",
                "give the vault a private key with custody vault change-root, as after a theft"
            );
        }
    }
}
