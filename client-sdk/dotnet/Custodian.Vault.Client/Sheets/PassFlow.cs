using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Sheets;

/// <summary>The vault's part of an operation on sheets. Without a vault, or without an account there, it does nothing.</summary>
/// <param name="vault">The user's vault; null if the app has none.</param>
/// <param name="root">The root, in any spelling. The caller disposes it.</param>
internal sealed class PassFlow(VaultOptions? vault, SecretBytes root)
{
    /// <summary>Runs the vault's part after the nodes have done theirs. A failure must not hide that, so it is returned.</summary>
    internal static async Task<VaultException?> TryAsync(Func<Task> work, CancellationToken cancellation)
    {
        try
        {
            await work().ConfigureAwait(false);
            return null;
        }
        catch (Exception failure) when (failure is not OperationCanceledException || !cancellation.IsCancellationRequested)
        {
            // Any other exception comes from the app's token.
            return failure as VaultException ?? VaultException.NoToken(failure.Message);
        }
    }

    internal async Task<ImmutableArray<ListedPass>> ListAsync(CancellationToken cancellation)
    {
        using VaultCalls? calls = vault is null ? null : new VaultCalls(vault);
        return calls is null ? [] : await Passes.ListAsync(calls, cancellation).ConfigureAwait(false);
    }

    /// <summary>Opens the present account.</summary>
    /// <returns>A session, and the spelling of the root that opens it. The caller disposes both. No session if there is no account.</returns>
    /// <exception cref="VaultException">The root does not open the account.</exception>
    internal async Task<(VaultSession? Session, SecretBytes Root)> OpenAsync(CancellationToken cancellation)
    {
        (ShownKeyrings? shown, VaultSession? session) = vault is null
            ? default
            : await ShownKeyrings.OpenAsync(vault, root, cancellation).ConfigureAwait(false);
        return session is null && shown?.Present.Length > 0
            ? throw VaultException.WrongRoot()
            : (session, shown?.SpellingOf(root) ?? new SecretBytes(root.Span));
    }

    /// <summary>The same, without the spelling.</summary>
    internal async Task<VaultSession?> OpenSessionAsync(CancellationToken cancellation)
    {
        (VaultSession? session, SecretBytes spelling) = await OpenAsync(cancellation).ConfigureAwait(false);
        spelling.Dispose();
        return session;
    }

    /// <summary>Stores a sheet's pass, unless the vault has it.</summary>
    internal async Task AddAsync(SheetSummary sheet, CancellationToken cancellation)
    {
        if (!(await ListAsync(cancellation).ConfigureAwait(false)).Any(listed => listed.Serves(sheet)))
        {
            using VaultSession? session = await OpenSessionAsync(cancellation).ConfigureAwait(false);
            await (session is null ? Task.CompletedTask : Passes.AddAsync(session, sheet, cancellation)).ConfigureAwait(false);
        }
    }

    /// <summary>Removes the passes of sheets that the user has stopped or deleted.</summary>
    internal async Task RemoveAsync(IReadOnlyCollection<SheetSummary> sheets, CancellationToken cancellation)
    {
        ImmutableArray<ListedPass> all = sheets.Count == 0 ? [] : await ListAsync(cancellation).ConfigureAwait(false);
        if (all.Where(listed => sheets.Any(listed.Names)).ToArray() is [_, ..] ended)
        {
            using VaultSession? session = await OpenSessionAsync(cancellation).ConfigureAwait(false);
            await (session is null ? Task.CompletedTask : Passes.RemoveAsync(session, ended, cancellation)).ConfigureAwait(false);
        }
    }
}
