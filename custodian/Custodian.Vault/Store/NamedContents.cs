namespace Custodian.Vault.Service.Store;

/// <summary>What an account has of the objects that a Change names. The entries of the Change are looked up together.</summary>
/// <remarks>It keeps no objects of versions, because an account can have hundreds of megabytes of them.</remarks>
internal sealed class NamedContents
{
    private readonly Sql _sql;
    private readonly long _account;
    private readonly Dictionary<(AttributeId, uint), HeldVersion?> _versions = [];
    private readonly ReceivedChangeObjects _brought;

    /// <summary>The items whose manifests <see cref="ChangeRule"/> reads from the database, in its order.</summary>
    private readonly List<PutItem> _unchanged = [];
    private int _announced;

    internal NamedContents(Sql sql, AccountHead head, VaultChange change, ReceivedChangeObjects brought)
    {
        (_sql, _account, _brought) = (sql, head.Id, brought);
        LoadKeyring(isFormer: false);
        LoadKeyring(isFormer: true);
        LoadVersions(change);
        LoadAdded(head.Row, [.. change.Put.Where(item => FindVersion(item.Attribute, item.Version) is null)]);
        LoadGrants(change);
    }

    /// <summary>Reads the keyrings, and the objects of the versions that the Change puts again. It can name no others.</summary>
    internal Dictionary<ObjectHash, Func<byte[]?>> Objects { get; } = [];

    /// <summary>The contents of those versions, and the whole uploads for the versions that the Change adds.</summary>
    internal HashSet<ObjectHash> Contents { get; } = [];

    /// <summary>The newest version of each item to which the Change adds one; 0 for a new item.</summary>
    internal Dictionary<AttributeId, uint> Newest { get; } = [];

    /// <summary>Those grants that the Change gives or withdraws, and that the account holds.</summary>
    internal HashSet<ObjectHash> Grants { get; } = [];

    /// <summary>The grants in force of each version that the Change removes or gives another manifest.</summary>
    internal Dictionary<(AttributeId, uint), List<ObjectHash>> GrantsOf { get; } = [];

    /// <summary>Only the signed grant names its version, so a version that the Change merely grants is read now.</summary>
    internal HeldVersion? FindVersion(AttributeId itemId, uint version) =>
        _versions.TryGetValue((itemId, version), out HeldVersion? held)
            ? held
            : _versions[(itemId, version)] = Describe(Read(itemId, version));

    private static HeldVersion? Describe(StoredVersion? found) =>
        found is null ? null : new HeldVersion(ObjectHash.Of(found.Manifest), found.Content);

    private StoredVersion? Read(AttributeId itemId, uint version) => VersionTable.Find(_sql, _account, itemId, version);

    private void LoadKeyring(bool isFormer)
    {
        if (KeyringTable.Newest(_sql, _account, isFormer) is { } keyring)
        {
            Objects[ObjectHash.Of(keyring)] = () => KeyringTable.Newest(_sql, _account, isFormer);
        }
    }

    private void LoadVersions(VaultChange change)
    {
        foreach (PutItem item in change.Put.Announced(item => VersionTable.Expect(_sql, _account, item.Attribute, item.Version)))
        {
            StoredVersion? found = Read(item.Attribute, item.Version);
            _versions[(item.Attribute, item.Version)] = Describe(found);
            if (found is not null)
            {
                Note(item, found);
            }
        }

        foreach (RemoveItem item in change.Remove.Announced(item => VersionTable.Expect(_sql, _account, item.Attribute, item.Version)))
        {
            _versions[(item.Attribute, item.Version)] = Describe(Read(item.Attribute, item.Version));
        }
    }

    private void Note(PutItem item, StoredVersion found)
    {
        (ObjectHash manifest, int place) = (ObjectHash.Of(found.Manifest), _unchanged.Count);
        if (manifest == item.Manifest && _brought.Find(manifest) is null)
        {
            _unchanged.Add(item);
        }

        Objects[manifest] = () => ReadManifest(item, place);
        Objects.TryAdd(ObjectHash.Of(found.Card), () => Read(item.Attribute, item.Version)?.Card);
        Objects.TryAdd(ObjectHash.Of(found.Key), () => Read(item.Attribute, item.Version)?.Key);
        Contents.Add(found.Content);
    }

    /// <summary>Reads a manifest again, and announces the page of those behind it.</summary>
    private byte[]? ReadManifest(PutItem item, int place)
    {
        if (place >= _announced)
        {
            _announced = Math.Min(place + Paging.Size, _unchanged.Count);
            _unchanged[place.._announced].ForEach(next => VersionTable.Expect(_sql, _account, next.Attribute, next.Version));
        }

        return Read(item.Attribute, item.Version)?.Manifest;
    }

    private void LoadAdded(byte[] row, List<PutItem> added)
    {
        foreach (PutItem item in added.Announced(Expect))
        {
            if (!Newest.ContainsKey(item.Attribute))
            {
                Newest[item.Attribute] = VersionTable.Newest(_sql, _account, item.Attribute);
            }

            if (UploadTable.Find(_sql, row, item.Content) is { IsWhole: true })
            {
                Contents.Add(item.Content);
            }
        }

        void Expect(PutItem item)
        {
            VersionTable.ExpectNewest(_sql, _account, item.Attribute);
            UploadTable.Expect(_sql, row, item.Content);
        }
    }

    private void LoadGrants(VaultChange change)
    {
        Grants.UnionWith(
            change
                .Grant.Select(item => item.Grant)
                .Concat(change.Withdraw.Select(item => item.Grant))
                .Announced(grant => GrantTable.Expect(_sql, grant))
                .Where(grant => GrantTable.Find(_sql, grant) is { IsWithdrawn: false } found && found.Account == _account)
        );

        IEnumerable<(AttributeId Attribute, uint Version)> ending = change
            .Put.Where(item => FindVersion(item.Attribute, item.Version) is { } held && held.Manifest != item.Manifest)
            .Select(item => (item.Attribute, item.Version))
            .Concat(change.Remove.Select(item => (item.Attribute, item.Version)));
        foreach (
            (AttributeId itemId, uint version) in ending.Announced(of => GrantTable.ExpectHeld(_sql, _account, of.Attribute, of.Version))
        )
        {
            GrantsOf[(itemId, version)] = GrantTable.ReadHeld(_sql, _account, itemId, version);
        }
    }
}
