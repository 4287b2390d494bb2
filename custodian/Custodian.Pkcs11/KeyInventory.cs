namespace Custodian.Pkcs11;

/// <summary>The node's keys in its token.</summary>
/// <param name="Fit">All usable keys in the token, whoever made them, by purpose and version. The node can open data that was sealed with
/// any of them. An audit key is here only with both halves. A node that evaluates in memory has no wrap keys.</param>
/// <param name="InUse">The keys for new data and signatures, one for each purpose; empty if no keys were authorised.</param>
internal sealed record KeyInventory(IReadOnlyList<TokenKey> Fit, IReadOnlyList<TokenKey> InUse)
{
    /// <summary>Keys with a label of the node's that are not used, and why. There are at most some dozens.</summary>
    public IReadOnlyList<UnusedKey> Unused { get; init; } = [];

    /// <summary>The point of the audit key that signs: 65 bytes, 04 || X || Y.</summary>
    /// <exception cref="InvalidOperationException">No audit key is in use.</exception>
    public ReadOnlyMemory<byte> SigningPoint => Convert.FromHexString(Used(KeyPurpose.Audit).Identity);

    /// <summary>The key for new data.</summary>
    /// <exception cref="InvalidOperationException">There is none.</exception>
    public TokenKey Used(KeyPurpose purpose) =>
        InUse.FirstOrDefault(key => key.Purpose == purpose) ?? throw new InvalidOperationException($"No {purpose} key is in use.");

    /// <summary>The version of the key for new data.</summary>
    /// <exception cref="InvalidOperationException">There is none.</exception>
    public uint Newest(KeyPurpose purpose) => Used(purpose).Version;

    /// <summary>The usable versions of a purpose, from the oldest to the newest.</summary>
    public IReadOnlyList<uint> Of(KeyPurpose purpose) =>
        [.. Fit.Where(key => key.Purpose == purpose).Select(key => key.Version).Distinct().Order()];

    /// <summary>
    /// Whether the other inventory can be an earlier state of the same token: they share a key. With another token, the node could not open
    /// its data, and nobody could verify its signatures.
    /// </summary>
    internal bool IsOfTheTokenOf(KeyInventory other) => Fit.Intersect(other.Fit).Any(key => key.Identity.Length > 0);
}
