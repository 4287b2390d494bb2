namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>The handles of a seal key.</summary>
/// <param name="Token">The key in the token. The canary uses this one, so that it notices if the token is away.</param>
/// <param name="Use">The key that seals and opens: a session copy if the module allows that, else the same as Token.</param>
internal sealed record SealKey(uint Version, ulong Token, ulong Use)
{
    public bool IsCopied => Use != Token;
}

/// <summary>The keys for new data and signatures. The wrap key is null if keys are evaluated in memory.</summary>
internal sealed record UsedKeys(SealKey Seal, UsableKey? Wrap, UsableKey Audit);

/// <summary>
/// The handles of the node's keys in all versions. They are valid in every session of the application. Immutable: after a new login, or if
/// keys were added or removed, there is a new set. An operation compares sets to see whether another thread has found the keys again.
/// </summary>
/// <param name="Found">The objects that it was made from.</param>
/// <param name="Authorised">The keys that may seal new data; null if nobody has named any.</param>
/// <param name="Seals">The usable seal keys, the newest version last. A version can have several.</param>
/// <param name="Wraps">The usable wrap keys, in the same way; none at a node that evaluates in memory.</param>
/// <param name="Used">The keys for new data; null if none is authorised.</param>
/// <param name="IvOrigin">The side that makes the IVs, as a trial has shown.</param>
/// <param name="Module">How the module wraps records' keys, as a trial has shown; null at a node that evaluates in memory.</param>
internal sealed record TokenKeySet(
    IReadOnlyList<FoundKey> Found,
    IReadOnlyList<TokenKey>? Authorised,
    IReadOnlyList<SealKey> Seals,
    IReadOnlyList<UsableKey> Wraps,
    UsedKeys? Used,
    KeyInventory Inventory,
    IvOrigin IvOrigin,
    WrapAbility? Module
)
{
    /// <summary>The keys that are not the node's. Successive sets share this object, and only <see cref="KeyFinder"/> changes it.</summary>
    public OtherKeys Others { get; init; } = new();

    /// <summary>Whether records' keys are evaluated in the HSM or in memory.</summary>
    public EvaluationMode Mode => Module is null ? EvaluationMode.Memory : EvaluationMode.Hsm;

    /// <summary>The keys for new data.</summary>
    /// <exception cref="HsmException">No key is authorised. Stored data can be opened, but no new data can be sealed.</exception>
    public UsedKeys New => Used ?? throw HsmException.OfNoAuthorisedKeys();

    /// <summary>The seal key for the canary.</summary>
    public SealKey CanarySeal => Used?.Seal ?? Seals[^1];

    /// <summary>The wrap key for the canary; null if there is none.</summary>
    public UsableKey? CanaryWrap => Module is null ? null : Used?.Wrap ?? Wraps[^1];

    /// <summary>
    /// The seal keys of the version that a blob names, at least one. If there are several, only opening shows which is the right one.
    /// </summary>
    /// <exception cref="HsmException">The token has none. The class is Data, because the blob names the version.</exception>
    public List<SealKey> SealsOf(uint version) => Some(Seals.Where(key => key.Version == version), KeyPurpose.Seal, version);

    /// <summary>The same for wrap keys. There is none for a key that is evaluated in memory.</summary>
    /// <exception cref="HsmException">As <see cref="SealsOf"/>.</exception>
    public List<UsableKey> WrapsOf(uint? version) =>
        version is { } named ? Some(Wraps.Where(key => key.Name.Version == named), KeyPurpose.Wrap, named) : [];

    /// <summary>The authorised audit keys, the oldest first.</summary>
    public IReadOnlyList<UsableKey> Audits { get; init; } = [];

    /// <summary>The authorised audit key of a version.</summary>
    /// <exception cref="HsmException">The token has none, or it is not authorised. The class is Data.</exception>
    public UsableKey AuditOf(uint version) =>
        Audits.FirstOrDefault(key => key.Name.Version == version) ?? throw HsmException.OfMissingKey(KeyPurpose.Audit, version);

    /// <summary>Whether another key of the same version may still be the right one.</summary>
    public static bool MayBeOfAnother(HsmException failure) => failure.Class is HsmErrorClass.Data or HsmErrorClass.Ambiguous;

    private static List<T> Some<T>(IEnumerable<T> keys, KeyPurpose purpose, uint version) =>
        keys.ToList() is { Count: > 0 } some ? some : throw HsmException.OfMissingKey(purpose, version);
}
