using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>Shows <see cref="ChangeRule"/> the contents of an account before a Change. Reads within one transaction.</summary>
/// <param name="signing">The key that must sign the Change; null if the Change brings it.</param>
/// <param name="change">The Change. Its signature is not checked yet.</param>
/// <param name="brought">The objects that came with the Change.</param>
internal sealed class StoredContents(Sql sql, AccountHead head, PublicJwk? signing, VaultChange change, ReceivedChangeObjects brought)
    : IAccountContents
{
    private NamedContents? _named;

    public long Counter => head.Counter;

    public ObjectHash? LastChange => head.Newest;

    public PublicJwk? Signing => signing;

    /// <summary>Loaded at the first need, so a Change with a wrong signature loads nothing.</summary>
    private NamedContents Named => _named ??= new NamedContents(sql, head, change, brought);

    public bool HasObject(ObjectHash hash) => brought.Find(hash) is not null || FindStored(hash) is not null;

    public string? FindObject(ObjectHash hash) =>
        (brought.Find(hash) ?? FindStored(hash)?.Invoke()) is { } bytes ? Encoding.UTF8.GetString(bytes) : null;

    public bool HasContent(ObjectHash hash) => Named.Contents.Contains(hash) || VersionTable.HasContent(sql, head.Id, hash);

    public HeldVersion? FindVersion(AttributeId itemId, uint version) => Named.FindVersion(itemId, version);

    public uint NewestVersion(AttributeId itemId) => Named.Newest[itemId];

    public bool HasGrant(ObjectHash grant) => Named.Grants.Contains(grant);

    public IEnumerable<ObjectHash> GrantsOf(AttributeId itemId, uint version) => Named.GrantsOf[(itemId, version)];

    /// <summary>
    /// Finds an object that the account has. New keys are always brought, so they are not searched for: <see cref="ChangeRule"/> needs them
    /// before it checks the signature, and everything else after it.
    /// </summary>
    private Func<byte[]?>? FindStored(ObjectHash hash) => hash == change.Keys ? null : Named.Objects.GetValueOrDefault(hash);
}
