using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault.Sheets;

/// <summary>
/// Changes a user's sheets at the custodians, and then their passes at the vault (sheets.md section 7). A crash between the two leaves
/// passes that <see cref="TidyAsync"/> puts right.
/// </summary>
/// <param name="custodians">The custodians.</param>
/// <param name="vault">The user's vault; null if the app has none.</param>
/// <param name="root">The root, in any spelling. The caller disposes it.</param>
internal sealed class UserSheetsFlow(CustodianClient custodians, VaultOptions? vault, SecretBytes root)
{
    private readonly PassFlow _passes = new(vault, root);

    /// <summary>The nodes are asked a second time only if the sheets have another spelling of the root.</summary>
    internal async Task<SheetOverview> ListAsync(CancellationToken cancellation)
    {
        SheetOverview seen = await custodians.SheetsAsync(root.Span, cancellation).ConfigureAwait(false);
        using SecretBytes? other = seen.Sheets.Any(sheet => sheet.HoldsKey == true)
            ? null
            : seen.Sheets.Select(KeyOf).FirstOrDefault(key => key is not null);
        return other is null ? seen : await custodians.SheetsAsync(other.Span, cancellation).ConfigureAwait(false);
    }

    /// <summary>The live sheets that hold the root, in whatever spelling.</summary>
    internal ImmutableArray<SheetSummary> Holding(SheetOverview seen)
    {
        using var spellings = RootSpellings.Of(root.Span);
        return [.. seen.Sheets.Where(sheet => sheet.State != SheetState.Deleted && spellings.All.Any(key => sheet.Holds(key)))];
    }

    /// <summary>If all is in order, this is one call at the vault and one at each node.</summary>
    /// <param name="isWalking">Whether a walk to a new key is unfinished. Then it only reads.</param>
    /// <param name="cancellation">Cancels.</param>
    internal async Task<TidiedSheets> TidyAsync(bool isWalking, CancellationToken cancellation)
    {
        ImmutableArray<ListedPass> passes = [];
        VaultException? error = await PassFlow
            .TryAsync(async () => passes = await _passes.ListAsync(cancellation).ConfigureAwait(false), cancellation)
            .ConfigureAwait(false);
        SheetOverview seen = await ListAsync(cancellation).ConfigureAwait(false);
        PassPlan plan = vault is null ? new([], []) : PassRule.Decide(passes, seen);
        SheetSummary? remnant = seen.Sheets.FirstOrDefault(sheet => sheet is { IsRemnant: true, HoldsKey: true });
        bool hasReadPasses = vault is not null && error is null;
        TidiedSheets tidied = new(seen) { VaultError = error, WithoutPass = hasReadPasses ? PassRule.WithoutPass(passes, seen) : [] };
        bool isInOrder = plan.IsEmpty && remnant is null && tidied.WithoutPass.IsEmpty;
        if (error is not null || isWalking || isInOrder)
        {
            return tidied;
        }

        bool isCalm = false;
        tidied.VaultError = await PassFlow
            .TryAsync(async () => isCalm = await RepairPassesAsync(plan, tidied, cancellation).ConfigureAwait(false), cancellation)
            .ConfigureAwait(false);
        using SecretBytes? key = isCalm && remnant is not null ? KeyOf(remnant) : null;
        if (key is not null && await custodians.DeleteUnfinishedSheetsAsync(seen, key.Span, cancellation).ConfigureAwait(false) is [_, ..])
        {
            tidied.Overview = await ListAsync(cancellation).ConfigureAwait(false);
        }

        return tidied;
    }

    /// <summary>The user wants the sheet closed. So its pass goes, also if nodes are missing.</summary>
    internal async Task<UserSheetChange> StopAsync(SheetSummary sheet, CancellationToken cancellation) =>
        new(
            await custodians.StopSheetAsync(sheet, cancellation).ConfigureAwait(false),
            await RemovePassesAsync([sheet], cancellation).ConfigureAwait(false)
        );

    internal async Task<UserSheetChange> ResumeAsync(SheetSummary sheet, CancellationToken cancellation)
    {
        SheetChange change = await custodians.ResumeSheetAsync(sheet, cancellation).ConfigureAwait(false);
        return new(change, vault is null ? null : (await TidyAsync(isWalking: false, cancellation).ConfigureAwait(false)).VaultError);
    }

    internal async Task<UserSheetChange> DeleteAsync(SheetSummary sheet, CancellationToken cancellation) =>
        new(
            await DeleteAtNodesAsync(sheet, cancellation).ConfigureAwait(false),
            await RemovePassesAsync([sheet], cancellation).ConfigureAwait(false)
        );

    /// <summary>Deletes the sheets that hold the root, at the nodes that answer.</summary>
    internal async Task<SheetRemoval> DeleteAllAsync(CancellationToken cancellation)
    {
        SheetOverview? seen = await TryListAsync(cancellation).ConfigureAwait(false);
        ImmutableArray<SheetSummary> sheets = seen is null ? [] : Holding(seen);
        SheetChange[] changes = await Task.WhenAll(sheets.Select(sheet => DeleteAtNodesAsync(sheet, cancellation))).ConfigureAwait(false);

        // Fewer silent nodes cannot hold a sheet that no other node shows.
        CustodianSet set = custodians.Custodians;
        ImmutableArray<NodeId> silent = seen?.Silent ?? [.. set.Nodes.Select(node => node.Id)];
        return new SheetRemoval(changes, silent.Length < set.MinThreshold ? [] : silent)
        {
            VaultError = await RemovePassesAsync(sheets, cancellation).ConfigureAwait(false),
        };
    }

    /// <summary>Null if the app has no login for the custodians. They then count as silent.</summary>
    internal async Task<SheetOverview?> TryListAsync(CancellationToken cancellation)
    {
        try
        {
            return await ListAsync(cancellation).ConfigureAwait(false);
        }
        catch (TokenRejectedException)
        {
            return null;
        }
    }

    /// <returns>False if a walk is going on. Then nothing was changed.</returns>
    private async Task<bool> RepairPassesAsync(PassPlan plan, TidiedSheets tidied, CancellationToken cancellation)
    {
        using VaultSession? session = await _passes.OpenSessionAsync(cancellation).ConfigureAwait(false);
        if (session is null)
        {
            // The user has no account there, so a holder would have nothing to read.
            tidied.WithoutPass = [];
            return true;
        }

        if (session.IsReadOnly)
        {
            return false;
        }

        // Removals come first: they make room, and work on a full disk.
        await Passes.RemoveAsync(session, plan.Remove, cancellation).ConfigureAwait(false);
        tidied.RemovedPasses = plan.Remove.Length;
        foreach (SheetSummary sheet in plan.Add)
        {
            await Passes.AddAsync(session, sheet, cancellation).ConfigureAwait(false);
            tidied.AddedPasses++;
            tidied.WithoutPass = tidied.WithoutPass.Remove(sheet);
        }

        return true;
    }

    private async Task<SheetChange> DeleteAtNodesAsync(SheetSummary sheet, CancellationToken cancellation)
    {
        using SecretBytes? key = KeyOf(sheet);
        return await custodians.DeleteSheetAsync(sheet, (key ?? root).Span, cancellation).ConfigureAwait(false);
    }

    private Task<VaultException?> RemovePassesAsync(IReadOnlyCollection<SheetSummary> sheets, CancellationToken cancellation) =>
        PassFlow.TryAsync(() => _passes.RemoveAsync(sheets, cancellation), cancellation);

    /// <summary>The spelling of the root that a sheet holds, for the caller to dispose; null if it holds another key.</summary>
    private SecretBytes? KeyOf(SheetSummary sheet)
    {
        using var spellings = RootSpellings.Of(root.Span);
        return spellings.All.FirstOrDefault(key => sheet.Holds(key)) is { } held ? new SecretBytes(held) : null;
    }
}
