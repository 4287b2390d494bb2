using Custodian.Client.Enrolment;
using Custodian.Client.Operations;
using Custodian.Client.Sheets;

namespace Custodian.Client;

/// <content>The owner's side of recovery sheets (sheets.md). A client of <see cref="ForRestart"/> has the same sheets.</content>
public sealed partial class CustodianClient
{
    /// <summary>
    /// Lists the user's recovery sheets, with one call at each node. Call it when the app starts, and show a sheet that is waiting or open
    /// before anything else. Needs only the login, and throws nothing for nodes that fail.
    /// </summary>
    /// <param name="key">The key, for labels and <see cref="SheetSummary.HoldsKey"/>; empty for none. Copied before this returns.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="TokenRejectedException">The tokens name different users, or none does.</exception>
    public Task<SheetOverview> SheetsAsync(ReadOnlySpan<byte> key = default, CancellationToken cancellation = default) =>
        WithKeyAsync(NewSheetFlow(), new SecretBytes(key), (flow, copy) => flow.ListAsync(copy, cancellation));

    /// <summary>
    /// Reads what has happened to the user's sheets, also to deleted ones, from the nodes' audit logs. A report from one node is enough for
    /// an event. Needs only the login, and throws nothing for nodes that fail. A node shows what happened at least a second or two ago.
    /// </summary>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="TokenRejectedException">The tokens name different users, or none does.</exception>
    public Task<SheetHistory> SheetHistoryAsync(CancellationToken cancellation = default) =>
        new SheetHistoryFlow(NewSheetOperation()).RunAsync(cancellation);

    /// <summary>
    /// Begins a recovery sheet: a printed code that brings the key back after a wait, without the secret and without the login. Stores
    /// nothing yet. Warn the user first, unless <see cref="NoticesAsync"/> shows that every node will tell them of a claim.
    /// </summary>
    /// <param name="key">The key: 32 bytes to about 63 KiB, which nobody can guess. Copied before this returns.</param>
    /// <param name="options">The kind and the wait. <see cref="SheetOptions.KeyIsRandom"/> must be true.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The draft, for the caller to finish and to dispose.</returns>
    /// <exception cref="ArgumentException">The key is too short, all zeros or not declared random, or wait or label do not fit.</exception>
    /// <exception cref="KeyTooLargeException">The key is too large.</exception>
    /// <exception cref="TooFewNodesException">A present node does not answer. A new sheet needs all of them.</exception>
    /// <exception cref="TokenRejectedException">A node does not take the login.</exception>
    /// <exception cref="SheetRefusedException">The user has nine sheets.</exception>
    /// <exception cref="NotSupportedException">The set's name has more than 55 characters.</exception>
    public Task<SheetDraft> BeginSheetAsync(ReadOnlySpan<byte> key, SheetOptions options, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.ThrowIfUnfit(key.Length);
        Operation login = Custodians.OwnId.Sheet(1) is null ? throw Custodians.HasNoSheets() : NewSheetOperation();
        return BeginAsync(KeyMaterial.CopyNew(key, new EnrollOptions { Label = options.Label, ContentType = options.ContentType }));

        async Task<SheetDraft> BeginAsync(KeyMaterial copy)
        {
            using KeyMaterial material = copy;
            return new SheetDraft(_core, await SheetMaking.BeginAsync(login, material, options, cancellation).ConfigureAwait(false));
        }
    }

    /// <summary>
    /// Ends a claim, and makes the nodes refuse further ones. Needs only the login, and throws nothing for nodes that fail. Repeat it until
    /// <see cref="SheetChange.IsComplete"/> is true.
    /// </summary>
    /// <param name="sheet">The sheet, from <see cref="SheetsAsync"/>.</param>
    /// <param name="cancellation">Cancels. Some nodes may have made the change.</param>
    public Task<SheetChange> StopSheetAsync(SheetSummary sheet, CancellationToken cancellation = default) =>
        NewSheetFlow().StopAsync(OfThisSet(sheet), cancellation);

    /// <summary>
    /// Lets a stopped sheet take claims again. A node takes this once a day. Needs only the login, and throws nothing for nodes that fail.
    /// </summary>
    /// <inheritdoc cref="StopSheetAsync" path="/param"/>
    public Task<SheetChange> ResumeSheetAsync(SheetSummary sheet, CancellationToken cancellation = default) =>
        NewSheetFlow().ResumeAsync(OfThisSet(sheet), cancellation);

    /// <summary>Destroys a sheet for good. Throws nothing for nodes that fail.</summary>
    /// <param name="sheet">The sheet, from <see cref="SheetsAsync"/>.</param>
    /// <param name="key">The key that it keeps. Copied before this returns.</param>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    /// <exception cref="OwnerKeyRejectedException">The sheet keeps another key. Nothing was sent.</exception>
    public Task<SheetChange> DeleteSheetAsync(SheetSummary sheet, ReadOnlySpan<byte> key, CancellationToken cancellation = default) =>
        OfThisSet(sheet).State == SheetState.Deleted
            ? Task.FromResult(new SheetChange(sheet.Number, sheet.Record, CustodyException.NoNodes))
            : WithKeyAsync(NewSheetFlow(), new SecretBytes(key), async (flow, copy) =>
                await flow.TryDeleteAsync(sheet, copy, cancellation).ConfigureAwait(false) ?? throw OwnerKeyRejectedException.OfSheet()
            );

    /// <summary>
    /// Destroys every sheet that keeps a key. Call it before the app replaces or deletes that key: no other method deletes a sheet. Throws
    /// nothing for nodes that fail, but it cannot find a sheet that only silent nodes have.
    /// </summary>
    /// <param name="key">The key. Copied before this returns.</param>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    /// <returns>A result for each sheet.</returns>
    /// <exception cref="TooFewNodesException">No sheet was found, but so many nodes are silent that they alone could open one.</exception>
    /// <exception cref="TokenRejectedException">The tokens name different users, or none does.</exception>
    public Task<IReadOnlyList<SheetChange>> DeleteSheetsAsync(ReadOnlySpan<byte> key, CancellationToken cancellation = default) =>
        WithKeyAsync(NewSheetFlow(), new SecretBytes(key), async (flow, copy) =>
        {
            var (view, nodes) = await flow.AskAsync(cancellation).ConfigureAwait(false);
            IReadOnlyList<SheetChange> changes = await flow.DeleteAsync(view.Summarise(_ => null), copy, cancellation)
                .ConfigureAwait(false);
            return changes.Count > 0 || view.Silent.Length < Custodians.MinThreshold
                ? changes
                : throw new TooFewNodesException(nodes.Count - Custodians.MinThreshold + 1, nodes.Count - view.Silent.Length, nodes);
        });

    /// <summary>
    /// Deletes what an interrupted making or deletion has left: sheets that keep this key, are <see cref="SheetSummary.CannotBeHeld"/>, and
    /// were made more than 15 minutes ago. That frees their numbers. It leaves a sheet that names an unknown node, or that its gone nodes
    /// could still save. It makes no call if there are none.
    /// </summary>
    /// <param name="seen">The sheets, fresh from <see cref="SheetsAsync"/>.</param>
    /// <param name="key">The key. Copied before this returns.</param>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    /// <returns>A result for each sheet.</returns>
    public Task<IReadOnlyList<SheetChange>> DeleteUnfinishedSheetsAsync(
        SheetOverview seen,
        ReadOnlySpan<byte> key,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(seen);
        DateTimeOffset now = _core.Options.TimeProvider.GetUtcNow();
        SheetSummary[] unfinished = [.. seen.Sheets.Where(sheet => OwnerView.IsUnfinished(sheet, now)).Select(OfThisSet)];
        return WithKeyAsync(NewSheetFlow(), new SecretBytes(key), (flow, copy) => flow.DeleteAsync(unfinished, copy, cancellation));
    }

    private static async Task<T> WithKeyAsync<T>(OwnerFlow flow, SecretBytes key, Func<OwnerFlow, SecretBytes, Task<T>> call)
    {
        using SecretBytes copy = key;
        return await call(flow, copy).ConfigureAwait(false);
    }

    private Operation NewSheetOperation() => new Operation(_core, new GuardedProgress(null, _core.Log)).Under(Custodians.OwnId);

    private OwnerFlow NewSheetFlow() => new(NewSheetOperation());

    private SheetSummary OfThisSet(SheetSummary sheet)
    {
        ArgumentNullException.ThrowIfNull(sheet);
        return sheet.Set.SheetOf == Custodians.OwnId
            ? sheet
            : throw new ArgumentException("the sheet belongs to another set", nameof(sheet));
    }
}
