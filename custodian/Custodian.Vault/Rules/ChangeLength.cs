namespace Custodian.Vault.Service.Rules;

/// <summary>
/// Limits the length of a Change by the number of its items. The vault keeps every Change forever, and JSON may contain any number of
/// blanks. A Change must also name each object only once, because the vault reads the object for each entry that names it.
/// </summary>
internal static class ChangeLength
{
    /// <summary>
    /// The most versions that an account can have, and the most grants that are not withdrawn. After a theft, one Change names all of them.
    /// </summary>
    internal const int MostVersions = 15_000;

    /// <inheritdoc cref="MostVersions"/>
    internal const int MostGrants = 10_000;

    private const int Fixed = 16 * 1024;
    private const int Item = 1024;

    /// <exception cref="RefusedException">It is longer than its items need, or names something twice.</exception>
    internal static void Check(string signed, VaultChange change)
    {
        long items = change.Put.Length + change.Remove.Length + change.Grant.Length + change.Withdraw.Length;
        if (signed.Length > Fixed + (items * Item))
        {
            throw RefusedException.Invalid("change", "JSON without blanks");
        }

        int distinct =
            change.Put.DistinctBy(item => (item.Attribute, item.Version)).Count()
            + change.Remove.Distinct().Count()
            + change.Grant.DistinctBy(item => item.Grant).Count()
            + change.Withdraw.DistinctBy(item => item.Grant).Count();
        if (distinct < items)
        {
            throw RefusedException.Invalid("change", "distinct items");
        }
    }
}
