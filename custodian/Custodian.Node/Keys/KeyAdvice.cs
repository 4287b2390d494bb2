namespace Custodian.Node.Keys;

/// <summary>Error messages of <c>custodian init</c> about the keys that a token has already.</summary>
internal static class KeyAdvice
{
    /// <summary>For an init that should make keys, although the token has some.</summary>
    internal static string WhenSomeExist(IReadOnlyList<string> present, HsmSettings hsm, EvaluationMode mode) =>
        TokenKeys.Lacking(present, mode).Count > 0
            ? WhenSomeAreMissing(present, hsm, mode)
            : $"the {hsm.Device.Name} already has {string.Join(", ", present)}; "
                + "if an earlier init was interrupted, add --reuse-keys; if the database was lost, restore a backup of it";

    /// <summary>For a token that lacks some or all keys. The keys that it has may be needed for a backup.</summary>
    internal static string WhenSomeAreMissing(IReadOnlyList<string> present, HsmSettings hsm, EvaluationMode mode)
    {
        if (present.Count == 0)
        {
            return $"the {hsm.Device.Name} has no keys to reuse; a node that has served needs them back from its clone; "
                + "for a new node, run init without --reuse-keys";
        }

        bool sufficesInMemory = hsm.Device.OnlyMode is null && TokenKeys.Lacking(present, EvaluationMode.Memory).Count == 0;
        return $"the {hsm.Device.Name} has {string.Join(", ", present)} but lacks {string.Join(", ", TokenKeys.Lacking(present, mode))}"
            + (sufficesInMemory ? ModeAdvice.SufficesInMemory : "")
            + "; if a node ever used this token, remove nothing, and bring the missing keys back from the HSM's backup; if its first init was "
            + $"interrupted, remove the keys and run init again without --reuse-keys{hsm.Device.AdviseOnRemoving(present)}";
    }

    /// <summary>For two keys with the same version.</summary>
    internal static string WhenThereAreTwo(IReadOnlyList<TokenKey> twins) =>
        $"the token has {twins.Count} keys {TokenKeys.LabelOf(twins[0])} ({string.Join("; ", twins.Select(KeyStatus.IdentityOf))}), and only the node's "
        + "database says which is the node's; restore a backup of the database, or run init with another token";
}
