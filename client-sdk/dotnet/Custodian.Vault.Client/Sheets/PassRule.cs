using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault.Sheets;

/// <summary>A pass that the vault lists.</summary>
/// <param name="Id">The id by which a removal names it.</param>
/// <param name="Pass">What it says.</param>
internal sealed record ListedPass(ObjectHash Id, SheetPass Pass)
{
    internal bool Names(SheetSummary sheet) => (Pass.Set, Pass.Record) == (sheet.Set, sheet.Record);

    internal bool Serves(SheetSummary sheet) => Names(sheet) && Pass.Key.Span.SequenceEqual(sheet.PassPublicKey.Span);
}

/// <summary>The sheets that lack their pass, and the passes that must go.</summary>
internal sealed record PassPlan(ImmutableArray<SheetSummary> Add, ImmutableArray<ListedPass> Remove)
{
    internal bool IsEmpty => Add.IsEmpty && Remove.IsEmpty;
}

/// <summary>Makes a vault's passes match the sheets (sheets.md section 7). Pure. It follows only the word of a threshold of nodes.</summary>
internal static class PassRule
{
    /// <param name="passes">
    /// The vault's answer. It must be older than the nodes' answers. Otherwise the pass of a sheet that another device has just made would
    /// seem to have no sheet.
    /// </param>
    /// <param name="seen">The nodes' answers.</param>
    internal static PassPlan Decide(ImmutableArray<ListedPass> passes, SheetOverview seen) =>
        new(
            [.. seen.Sheets.Where(sheet => sheet.DeservesPass && !passes.Any(listed => listed.Serves(sheet)))],
            [.. passes.Where(listed => seen.VoidsPass(listed.Pass.Set, listed.Pass.Record))]
        );

    /// <summary>The sheets that give the key to their holder, and for which the vault has no pass.</summary>
    internal static ImmutableArray<SheetSummary> WithoutPass(ImmutableArray<ListedPass> passes, SheetOverview seen) =>
        [.. seen.Sheets.Where(sheet => sheet.NeedsPass && !passes.Any(listed => listed.Serves(sheet)))];
}
