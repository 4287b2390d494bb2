namespace Custodian.Node.Keys;

/// <summary>The database's list of the node's keys, compared with the keys in the token.</summary>
/// <param name="List">The list. Null if it is missing or does not authenticate.</param>
/// <param name="Keys">The keys in the token.</param>
/// <param name="Refusal">Why the node can use no new key, and what to do about it. Null if it can.</param>
internal sealed record KeyStatus(KeyList? List, KeyInventory Keys, string? Refusal)
{
    internal const string NoList =
        "the list of the node's keys (key_list) is missing from the database, or somebody edited it; restore a backup that verifies, or run "
        + "'custodian keys adopt' for each key that you know is the node's ('custodian keys list' shows the token's keys); stored data still opens";

    internal const string ShrunkenList =
        "the list of the node's keys (key_list) has lost keys since this process last read it, so somebody put an older list back; run 'custodian "
        + "verify' and 'custodian keys list'; if you changed the list on purpose, restart the node";

    /// <summary>The keys in the token. One that stands in the place of a listed key counts as unused.</summary>
    public KeyInventory Keys { get; init; } = List?.Match(Keys) ?? Keys;

    /// <summary>Reads the list and the token's keys. From then on the HSM makes new data under the listed keys only.</summary>
    /// <exception cref="HsmException">The token cannot be read.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static async Task<KeyStatus> ReadAsync(NodeStore store, IHsm hsm, CancellationToken cancellation)
    {
        // The secrets first: if they move to a new key in between, the list that is read afterwards names that key.
        byte[] secrets = await store.Database.ReadAsync(KeyTables.ReadSealedSecrets, cancellation);
        return await CompareAsync(await store.ReadKeyListAsync(cancellation), secrets, hsm);
    }

    /// <summary>As <see cref="ReadAsync"/>, with a list and sealed secrets that were read before.</summary>
    /// <exception cref="HsmException">The token cannot be read.</exception>
    internal static async Task<KeyStatus> CompareAsync(KeyList? list, ReadOnlyMemory<byte> sealedSecrets, IHsm hsm)
    {
        if (list is null)
        {
            return new KeyStatus(null, await hsm.RefreshKeysAsync(), NoList);
        }

        // An older list authenticates too. It shows here, because the secrets move to a new key only after the list names that key.
        if (BlobVersions.TryRead(sealedSecrets.Span, out BlobVersions versions) && list.Find(KeyPurpose.Seal, versions.Seal) is null)
        {
            return new KeyStatus(
                list,
                await hsm.RefreshKeysAsync(),
                $"the node's secrets are under {TokenKeys.LabelOf(KeyPurpose.Seal, versions.Seal)}, which the list of its keys (key_list) does not name; "
                    + "restore a backup that verifies, or run 'custodian keys adopt' if you know that the key is the node's"
            );
        }

        try
        {
            return new KeyStatus(list, await hsm.RefreshKeysAsync(list.Authorised), null);
        }
        catch (HsmException mismatch) when (mismatch.IsOfBadKeys)
        {
            return new KeyStatus(
                list,
                await hsm.RefreshKeysAsync(),
                $"the node's database and its token do not fit together: {mismatch.Message.TrimEnd('.')}; if the token lost the key, bring it back from the "
                    + "HSM's backup; if the database comes from a backup older than the last rotation, run 'custodian keys adopt' for the newer key "
                    + "('custodian keys list' shows it), or make another with 'custodian keys rotate'"
            );
        }
    }

    /// <summary>The version that new data is made under. Null if there is none.</summary>
    internal uint? Newest(KeyPurpose purpose) => Keys.InUse.FirstOrDefault(k => k.Purpose == purpose)?.Version;

    /// <summary>The newest listed keys that the token lacks. Older ones may have been retired.</summary>
    internal IEnumerable<TokenKey> MissingKeys =>
        (List?.Authorised ?? []).Where(key =>
            !Keys.Fit.Contains(key)
            && !List!.Authorised.Any(k => k.Purpose == key.Purpose && k.Version > key.Version && Keys.Fit.Contains(k))
        );

    /// <summary>Keys that the operator should look at: unfit, unlisted and missing ones.</summary>
    internal IEnumerable<UnusedKey> Warnings =>
        [
            .. Keys.Unused,
            .. (List is null ? [] : Keys.Fit.Except(List.Authorised)).Select(key => new UnusedKey(
                TokenKeys.LabelOf(key),
                $"the database does not list it ({IdentityOf(key)}); what is under it opens, but nothing new is made under it; leave it where it is: "
                    + "backups and records may need it; if 'custodian keys rotate' of this node made it, accept it with 'custodian keys adopt'; if nobody "
                    + "made it, somebody else has the token's PIN"
            )),
            .. MissingKeyWarnings,
        ];

    internal IEnumerable<UnusedKey> MissingKeyWarnings =>
        MissingKeys.Select(key => new UnusedKey(
            TokenKeys.LabelOf(key),
            $"the database lists it ({IdentityOf(key)}), but the token has no usable key of that identity; {LackingKey.Remedy}"
        ));

    /// <summary>Keys that are newer than all listed ones. A rotation that ends before its last step leaves such a key.</summary>
    internal IEnumerable<UnusedKey> UnfinishedRotationWarnings =>
        Keys
            .Fit.Where(key => List?.Authorised.Any(listed => listed.Purpose == key.Purpose && listed.Version >= key.Version) == false)
            .Select(key => new UnusedKey(
                TokenKeys.LabelOf(key),
                "the HSM has it, but the node makes no new data under it; if 'custodian keys rotate' was interrupted, run it again; "
                    + "otherwise see 'custodian keys list'"
            ));

    /// <summary>The identity of a key, in words. It distinguishes the key from others with the same label.</summary>
    internal static string IdentityOf(TokenKey key) =>
        key.Purpose == KeyPurpose.Audit ? $"public key {key.Identity}"
        : key.Identity.Length > 0 ? $"id {key.Identity}"
        : "no id";
}
