using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.Commands.Running;

/// <summary>Tells a person whether their custodians' key opens their vault.</summary>
internal static class RootReport
{
    private const string Compare = "run custody check: it compares them";

    private const string Repair =
        "if you replaced your key on another device, run custody recover FILE and custody vault list: if it shows your items, all is well; "
        + $"{Objections.RootChangedElsewhere}; if not, run custody recover kept.pem, custody vault change-root kept.pem --root KEY "
        + "with the vault's present root, and the same with --finish; "
        + "if you keep the root yourself, run custody vault setup FILE --root KEY --own-root";

    /// <summary>Warns of each vault that the key does not open, or may not.</summary>
    /// <param name="record">The record that the custodians hold now.</param>
    /// <returns>Whether there is any.</returns>
    internal static bool Warn(Reporter reporter, IEnumerable<KnownVault> vaults, RootComparisons ties, string? record)
    {
        bool mustAct = false;
        foreach (KnownVault vault in vaults.Where(vault => !vault.HasOwnRoot))
        {
            RootComparison? tie = ties.Of(vault.Id);
            if (Finding(vault, tie, record) is var (message, hint))
            {
                reporter.Warn(message, hint);
                mustAct = true;
            }
        }

        return mustAct;
    }

    private static (string Message, string Hint)? Finding(KnownVault vault, RootComparison? tie, string? record) =>
        tie?.State switch
        {
            RootMatch.Kept when tie.Record == record => null,
            RootMatch.Kept => (
                $"your key or its secret was changed elsewhere: this device cannot tell whether the key still opens your vault {vault.Id}",
                Compare
            ),
            RootMatch.Parted => (
                $"the key that your custodians keep no longer opens your vault {vault.Id}: you may lose the vault with this device",
                Repair
            ),

            // A vault that only --vault names may be somebody else's, or a business's.
            RootMatch.Apart when vault.Saved is not null => (
                $"the key that your custodians keep does not open your vault {vault.Id}: you may lose the vault with this device",
                Repair
            ),
            null when vault.Saved is { } saved && (saved.RootPath is not null || !vault.Stores.IsEmpty) => (
                $"this device cannot tell whether the key that your custodians keep opens your vault {vault.Id}",
                Compare
            ),
            _ => null,
        };

    /// <summary>The state of each vault for scripts: <c>kept</c>, <c>parted</c>, <c>apart</c>, <c>own</c> or <c>unknown</c>.</summary>
    internal static JsonObject ToJson(IEnumerable<KnownVault> vaults, RootComparisons ties, string record) =>
        new(vaults.Select(vault => KeyValuePair.Create(vault.Id.Value, (JsonNode?)Name(vault, ties.Of(vault.Id), record))));

    private static string Name(KnownVault vault, RootComparison? tie, string record) =>
        tie?.State switch
        {
            RootMatch.Kept when tie.Record == record => "kept",
            _ when vault.HasOwnRoot => "own",
            RootMatch.Parted => "parted",
            RootMatch.Apart => "apart",
            _ => "unknown",
        };
}
