using Amazon.S3.Model;

namespace Custodian.Vault.Service.Contents;

/// <summary>A lifecycle rule of the bucket that deletes or archives the vault's current objects.</summary>
/// <param name="IsSure">False if the rule may be harmless, and only the operator can tell.</param>
internal sealed record LifecycleFinding(string Text, bool IsSure)
{
    /// <summary>Amazon's storage classes whose objects can be read only after a restore.</summary>
    private static readonly string[] Archives = ["GLACIER", "DEEP_ARCHIVE"];

    private static readonly string[] ReadAtOnce = ["STANDARD_IA", "ONEZONE_IA", "INTELLIGENT_TIERING", "GLACIER_IR"];

    /// <summary>Null if the rule is harmless, as are those for former versions, delete markers and unfinished multipart uploads.</summary>
    /// <param name="prefix">The vault's <see cref="S3Settings.Prefix"/>.</param>
    internal static LifecycleFinding? Of(LifecycleRule rule, string prefix)
    {
        if (rule.Status != "Enabled")
        {
            // The SDK reads a rule in another store's own format as an empty rule that is disabled.
            return rule is { Id: null, Expiration: null } ? new("a rule is not in Amazon's format", IsSure: false) : null;
        }

        // In an answer, the SDK gives a filter only as predicates.
        LifecycleFilterPredicate? filter = rule.Filter?.LifecycleFilterPredicate;
        List<LifecycleFilterPredicate?> conditions = filter is LifecycleAndOperator all ? [.. all.Operands ?? []] : [filter];
#pragma warning disable CS0618 // Older rules have their prefix outside a filter, and stores still apply them.
        string start = conditions.OfType<LifecyclePrefixPredicate>().FirstOrDefault()?.Prefix ?? rule.Prefix ?? "";
#pragma warning restore CS0618
        if (!Covers(start, prefix))
        {
            return null;
        }

        // The vault sets no tags, but another program may. A filter by size does not count, because contents have any size.
        bool needsTag = conditions.Any(condition => condition is LifecycleTagPredicate { Tag.Key.Length: > 0 });
        string name = $"the rule {SafeText.Quote(rule.Id)}";
        string objects = needsTag ? "objects that have a tag" : "objects";
        if (rule.Expiration is { Days: > 0 } or { Date: not null })
        {
            return new($"{name} deletes {objects}", IsSure: !needsTag);
        }

        string[] classes = [.. (rule.Transitions ?? []).Select(move => move.StorageClass?.Value ?? "").Except(ReadAtOnce)];
        string targets = string.Join(" and ", classes.Select(SafeText.Quote));
        return classes is [] ? null : new($"{name} moves {objects} to {targets}", IsSure: !needsTag && classes.Intersect(Archives).Any());
    }

    /// <summary>Whether the key of a content, or of the vault's claim on its place, can begin with a text.</summary>
    private static bool Covers(string start, string prefix)
    {
        string rest = start.StartsWith(prefix, StringComparison.Ordinal) ? start[prefix.Length..] : "/";
        bool coversContents = ContentFolder.IsName(rest.PadRight(32, '0'));
        bool coversClaim = !rest.Contains('/') && "vault-".StartsWith(rest[..Math.Min(rest.Length, 6)], StringComparison.Ordinal);
        return prefix.StartsWith(start, StringComparison.Ordinal) || coversContents || coversClaim;
    }
}
