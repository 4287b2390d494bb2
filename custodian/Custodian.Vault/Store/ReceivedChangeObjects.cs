namespace Custodian.Vault.Service.Store;

/// <summary>The objects that came with a Change, in its request or in earlier uploads.</summary>
/// <param name="ByHash">Their bytes.</param>
/// <param name="Uploads">The uploads among them, which are deleted with the Change.</param>
internal sealed record ReceivedChangeObjects(IReadOnlyDictionary<ObjectHash, byte[]> ByHash, IReadOnlyCollection<StoredUpload> Uploads)
{
    /// <summary>The largest object, in bytes: a keyring of 1 MiB as JWE.</summary>
    internal const int MaxBytes = 3 << 19;

    /// <summary>The largest of the others, in bytes: a grant or a card with the longest names.</summary>
    private const int MaxSmallBytes = 64 * 1024;

    /// <summary>
    /// The largest withdrawal, and the largest key that is wrapped for the owner, in bytes. They have a few short fields. Withdrawing and
    /// wrapping keys again is possible beyond the quota, so nothing else bounds them.
    /// </summary>
    private const int MaxFreeBytes = 4096;

    /// <summary>The owner's new list of confirmed contacts; empty if the stored one stays. The Change does not name it.</summary>
    internal byte[] Confirmations { get; init; } = [];

    /// <summary>The owner's copies of answers, by the hashes of their grants. The Change does not name them.</summary>
    internal IReadOnlyDictionary<ObjectHash, string> Answers { get; init; } = new Dictionary<ObjectHash, string>();

    /// <summary>
    /// Bounds each object by its kind, and all of them together. An account has one keyring, but many cards. The vault stores an object for
    /// each item that names it, so it counts as often.
    /// </summary>
    /// <param name="most">The limit for all of them, in bytes.</param>
    /// <exception cref="RefusedException">An object is larger than any of its kind, or all of them are too large.</exception>
    internal void CheckSizes(VaultChange change, long most)
    {
        if (change.NamedObjects.Sum(hash => Find(hash)?.LongLength ?? 0) > most)
        {
            throw RefusedException.Invalid("objects", $"at most {most} bytes, counted for each item that names them");
        }

        if (Confirmations.Length > ConfirmationTable.MaxBytes)
        {
            throw RefusedException.Invalid("confirmations", $"at most {ConfirmationTable.MaxBytes} bytes");
        }

        HashSet<ObjectHash?> large = [change.Keyring, change.FormerKeyring, change.Keys];
        large.UnionWith(change.Grant.SelectMany(item => new ObjectHash?[] { item.Consent, item.OwnConsent }));
        HashSet<ObjectHash> free = [.. change.Withdraw.Select(item => item.Withdrawal), .. change.Put.Select(item => item.Key)];
        foreach ((ObjectHash hash, byte[] bytes) in ByHash)
        {
            int largest =
                free.Contains(hash) ? MaxFreeBytes
                : large.Contains(hash) ? MaxBytes
                : MaxSmallBytes;
            if (bytes.Length > largest)
            {
                throw RefusedException.Invalid("objects", $"at most {largest} bytes for {hash}");
            }
        }
    }

    internal byte[]? Find(ObjectHash hash) => ByHash.GetValueOrDefault(hash);

    /// <summary>Returns an object of the Change. <see cref="ChangeRule"/> has already checked that it exists.</summary>
    /// <param name="stored">The object that is stored in its place now; null if there is none.</param>
    internal byte[] Resolve(ObjectHash hash, byte[]? stored = null) =>
        Find(hash)
        ?? (stored is not null && ObjectHash.Of(stored) == hash ? stored : throw new VaultFormatException("objects", "each in its place"));
}
