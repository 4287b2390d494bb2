using System.Globalization;

namespace Custodian.Node.Verify;

/// <summary>
/// Checks the list of the node's keys, and finds records under keys that are not listed or not in the token. Damaged rows are reported by
/// other checks.
/// </summary>
internal static class KeyVersionCheck
{
    /// <summary>Runs the check. Keys may be rotated or retired meanwhile.</summary>
    /// <param name="secrets">The secrets of the database's node. The caller disposes them.</param>
    /// <param name="readToken">Reads the token's keys.</param>
    /// <exception cref="HsmException">The token cannot be read.</exception>
    internal static async Task RunAsync(
        DatabaseOptions options,
        NodeSecrets secrets,
        Func<ValueTask<KeyInventory>> readToken,
        VerificationReport report
    )
    {
        try
        {
            List<Finding> findings = await FindAsync(options, secrets, readToken);
            if (findings.Count > 0)
            {
                // If a key was retired between two reads, only the first check finds something.
                findings = await FindAsync(options, secrets, readToken);
            }

            findings.ForEach(report.Add);
        }
        catch (Exception damaged) when (damaged is StorageException { Driver: not null } or InvalidCastException && !report.IsSound)
        {
            // Another check has reported the damage.
        }
    }

    /// <summary>
    /// A rotation makes a key in the token, then lists it, and then the node uses it. This reads in the opposite order. So a key that is in
    /// use was listed before the list is read, and made before the token is read.
    /// </summary>
    private static async Task<List<Finding>> FindAsync(
        DatabaseOptions options,
        NodeSecrets secrets,
        Func<ValueTask<KeyInventory>> readToken
    )
    {
        using Sql sql = options.OpenReader();
        bool hasList = sql.SchemaVersion >= NodeSchema.WithKeyList;
        KeyUse use = KeyTables.ReadUse(sql);
        KeyList? list = hasList ? KeyListRow.Read(sql, secrets) : null;
        KeyInventory keys = await readToken();
        return [.. hasList ? CheckList(list, use) : [], .. CheckToken(list?.Match(keys) ?? keys, use)];
    }

    private static IEnumerable<Finding> CheckToken(KeyInventory keys, KeyUse use)
    {
        foreach ((KeyPurpose purpose, uint version, long count) in CountByKey(use).Where(u => !keys.Of(u.Purpose).Contains(u.Version)))
        {
            string label = TokenKeys.LabelOf(purpose, version);
            yield return Of(label, $"{DescribeMissing(keys, label)}, and {Records(count)} are under it", FindingAdvice.Key);
        }
    }

    /// <summary>An older list that was put back authenticates too. Data under unlisted keys shows it.</summary>
    private static IEnumerable<Finding> CheckList(KeyList? list, KeyUse use)
    {
        if (list is null)
        {
            return [Of(KeyList.Row, "the list of the node's keys is missing, or somebody edited it", FindingAdvice.KeyList)];
        }

        return CountByKey(use)
            .Where(u => list.Find(u.Purpose, u.Version) is null)
            .Select(u =>
                Of(
                    TokenKeys.LabelOf(u.Purpose, u.Version),
                    $"{(u.Count == 0 ? "the node's secrets are" : $"{Records(u.Count)} are")} under it, but the list of the node's keys does not name it: "
                        + "somebody put back an older list, or edited rows",
                    FindingAdvice.KeyList
                )
            );
    }

    /// <summary>
    /// Every version with data under it, and the number of records. The number is 0 if only the node's secrets are under it.
    /// </summary>
    private static IEnumerable<(KeyPurpose Purpose, uint Version, long Count)> CountByKey(KeyUse use) =>
        ((KeyPurpose[])[KeyPurpose.Seal, KeyPurpose.Wrap]).SelectMany(purpose =>
            use.Holding(purpose).Select(version => (purpose, version, use.Under(purpose, version)))
        );

    private static string DescribeMissing(KeyInventory keys, string label) =>
        keys.Unused.FirstOrDefault(k => k.Label == label) is { } unfit
            ? $"the token has it but the node cannot use it: {unfit.Why}"
            : "the HSM's token lacks it";

    private static string Records(long count) => string.Create(CultureInfo.InvariantCulture, $"{count} records");

    private static Finding Of(string what, string why, string next) => new("key", null, what, why, next);
}
