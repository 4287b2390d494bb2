using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

// Gets the root from a file, the custodians or the service, and opens the account with it.
internal sealed partial class VaultAccess
{
    /// <summary>Opens the account.</summary>
    /// <param name="known">The root, if the caller has it from <see cref="RootAsync"/>.</param>
    /// <exception cref="CommandFailedException">Nothing says where the vault is, or the root cannot be had.</exception>
    /// <exception cref="VaultException">The vault does not open.</exception>
    internal async Task<VaultClient> OpenAsync(Caller caller, TokenSource tokens, VaultRoot? known, CancellationToken cancellation)
    {
        VaultOptions options = Options(caller, tokens);
        if (NamesService(caller.Parsed))
        {
            // Only the app begins a vault at this level. The service may still keep a key of somebody who has moved up.
            VaultOptions existing = options with { CreateAccount = false };
            return await OpenAtServiceAsync(
                caller,
                tokens,
                options,
                key => VaultClient.OpenAsync(key, existing, cancellation),
                cancellation
            );
        }

        using VaultRoot? asked = known is null ? await RootAsync(caller, cancellation) : null;
        VaultRoot root = known ?? asked!;
        VaultOpening opening = new(caller, options, root);
        VaultClient client = await tokens.AtVaultAsync(
            options.Vault,
            () => opening.OpenOrBeginAsync(Custody(caller), MayBegin(caller.Parsed), cancellation),
            cancellation
        );
        if (root.Recovery is { Settlement.IsCompleted: true } recovered)
        {
            // With it, the app can set a new secret one day. The command's own work matters more.
            await ((Task)client.KeepOwnerKeyAsync(recovered, cancellation)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return client;
    }

    /// <summary>Opens the account with the root that the service of the command line keeps.</summary>
    /// <exception cref="CommandFailedException">The service gives no key that opens it.</exception>
    internal async Task<VaultClient> OpenAtServiceAsync(
        Caller caller,
        TokenSource tokens,
        VaultOptions options,
        Func<byte[], Task<VaultClient>> open,
        CancellationToken cancellation
    )
    {
        await using ClientInput service = ReadService(caller);
        return await ServiceOpening.OpenAsync(
            caller,
            service,
            options.SubjectClaim,
            root => tokens.AtVaultAsync(options.Vault, () => open(root), cancellation),
            cancellation
        );
    }

    /// <summary>The service of the command line, for the caller to dispose.</summary>
    /// <exception cref="CommandFailedException">Its file cannot be used, or there are no tokens.</exception>
    internal ClientInput ReadService(Caller caller) =>
        ServiceSet.Read(caller, caller.Parsed.GetRequiredValue(_service), Custodians.FindTokens(caller), Vault(caller).Place);

    /// <summary>
    /// The root, from its file, the custodians or the service, for the caller to dispose. This does not ask the vault, which may be gone.
    /// </summary>
    /// <exception cref="CommandFailedException">The root cannot be had.</exception>
    internal async Task<VaultRoot> RootAsync(Caller caller, CancellationToken cancellation)
    {
        if (NamesService(caller.Parsed))
        {
            await using TokenSource tokens = Tokens(caller);
            await using ClientInput service = ReadService(caller);
            using RecoverResult kept = await ServiceOpening.RecoverAsync(
                caller,
                service,
                Options(caller, tokens).SubjectClaim,
                cancellation
            );
            return VaultRoot.Of("the key that the service keeps", kept.PrivateKey);
        }

        return (caller.Parsed.GetValue(_root) ?? SavedRootPath(caller)) is { } path
            ? VaultRoot.Read(path)
            : await Custody(caller).GetAsync(cancellation);
    }

    /// <summary>
    /// The root's path in the saved vault. That may be a path that does not last, such as <c>/dev/fd/63</c>, which now names another file.
    /// </summary>
    private string? SavedRootPath(Caller caller)
    {
        string? path = FindVault(caller)?.RootPath;
        if (path is not null && LastingPath.Of(path) is null)
        {
            caller.Reporter.Warn(
                $"an earlier custody has remembered {path} as your root, and may have begun your vault under one of its own public files",
                "name your root with --root; if that opens nothing, see \"To do\" for version 1.5 in the changelog"
            );
        }

        return path;
    }

    /// <summary>The custodians that the command line or <c>custody setup</c> names.</summary>
    internal RootCustody Custody(Caller caller) => new(Custodians, caller, FindVault(caller)?.Place);
}
