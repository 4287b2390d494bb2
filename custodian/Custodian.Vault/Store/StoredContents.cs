using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>Shows <see cref="ChangeRule"/> the contents of an account before a Change. Reads within one transaction.</summary>
/// <param name="signing">The key that must sign the Change; null if the Change brings it.</param>
/// <param name="change">The Change. Its signature is not checked yet.</param>
/// <param name="brought">The objects that came with the Change.</param>
internal sealed class StoredContents(Sql sql, AccountHead head, PublicJwk? signing, VaultChange change, ReceivedChangeObjects brought)
    : IAccountContents
{
    /// <summary>
    /// Reads the objects of the versions that the Change puts again, and the present keyrings. A Change can name no others. They are read
    /// one at a time: an account can have gigabytes of them. Null until the first one is needed.
    /// </summary>
    private Dictionary<ObjectHash, Func<byte[]?>>? _stored;

    public long Counter => head.Counter;

    public ObjectHash? LastChange => head.Newest;

    public PublicJwk? Signing => signing;

    public string? FindObject(ObjectHash hash) =>
        (brought.Find(hash) ?? FindStored(hash)) is { } bytes ? Encoding.UTF8.GetString(bytes) : null;

    public bool HasContent(ObjectHash hash) =>
        UploadTable.Find(sql, head.Row, hash) is { IsWhole: true } || VersionTable.HasContent(sql, head.Id, hash);

    public HeldVersion? FindVersion(AttributeId attribute, uint version) =>
        VersionTable.Find(sql, head.Id, attribute, version) is { } found
            ? new HeldVersion(ObjectHash.Of(found.Manifest), found.Content)
            : null;

    public uint NewestVersion(AttributeId attribute) => VersionTable.Newest(sql, head.Id, attribute);

    public bool HasGrant(ObjectHash grant) => GrantTable.Find(sql, grant) is { IsWithdrawn: false } found && found.Account == head.Id;

    public IEnumerable<ObjectHash> GrantsOf(AttributeId attribute, uint version) => GrantTable.ReadHeld(sql, head.Id, attribute, version);

    private StoredVersion? Find(PutItem item) => VersionTable.Find(sql, head.Id, item.Attribute, item.Version);

    /// <summary>
    /// Finds an object that the account has. New keys are always brought, so they are not searched for: <see cref="ChangeRule"/> needs them
    /// before it checks the signature, and everything else after it.
    /// </summary>
    private byte[]? FindStored(ObjectHash hash) => hash == change.Keys ? null : (_stored ??= Load()).GetValueOrDefault(hash)?.Invoke();

    private Dictionary<ObjectHash, Func<byte[]?>> Load()
    {
        Dictionary<ObjectHash, Func<byte[]?>> stored = [];
        foreach (bool isFormer in (bool[])[false, true])
        {
            Add(KeyringTable.Newest(sql, head.Id, isFormer), () => KeyringTable.Newest(sql, head.Id, isFormer));
        }

        foreach (PutItem item in change.Put)
        {
            StoredVersion? found = Find(item);
            Add(found?.Manifest, () => Find(item)?.Manifest);
            Add(found?.Card, () => Find(item)?.Card);
            Add(found?.Key, () => Find(item)?.Key);
        }

        return stored;

        void Add(byte[]? bytes, Func<byte[]?> read)
        {
            if (bytes is not null)
            {
                stored[ObjectHash.Of(bytes)] = read;
            }
        }
    }
}
