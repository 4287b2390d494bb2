namespace Custodian.Node.Keys;

/// <summary>One version of each key; 0 if there is no such key.</summary>
internal sealed record KeyVersions(uint Seal, uint Wrap, uint Audit)
{
    internal static KeyVersions NewestOf(IReadOnlyList<TokenKey> keys)
    {
        return new(Newest(KeyPurpose.Seal), Newest(KeyPurpose.Wrap), Newest(KeyPurpose.Audit));

        uint Newest(KeyPurpose purpose) => keys.Where(key => key.Purpose == purpose).Select(key => key.Version).DefaultIfEmpty().Max();
    }

    internal uint Of(KeyPurpose purpose) =>
        purpose switch
        {
            KeyPurpose.Seal => Seal,
            KeyPurpose.Wrap => Wrap,
            _ => Audit,
        };

    /// <summary>Whether any of the versions is older than the other's.</summary>
    internal bool IsBehind(KeyVersions other) => Seal < other.Seal || Wrap < other.Wrap || Audit < other.Audit;
}
