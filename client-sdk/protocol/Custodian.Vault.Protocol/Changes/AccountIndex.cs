namespace Custodian.Vault.Protocol;

/// <summary>A grant that was not withdrawn, with the hashes of the objects that belong to it.</summary>
internal sealed record HeldGrant(GrantItem Item, Grant Grant);

/// <summary>
/// The versions and grants of an account after its Changes, by hash. Devices keep this index, and so does the test vault in
/// Custodian.Client.Testing.
/// </summary>
internal sealed class AccountIndex
{
    private readonly Dictionary<(AttributeId Attribute, uint Version), PutItem> _versions = [];
    private readonly Dictionary<ObjectHash, HeldGrant> _grants = [];

    /// <summary>The last Change's counter; 0 before the first.</summary>
    internal long Counter { get; private set; }

    /// <summary>Hash of the last Change; null before the first.</summary>
    internal ObjectHash? LastChange { get; private set; }

    internal IReadOnlyDictionary<(AttributeId Attribute, uint Version), PutItem> Versions => _versions;

    /// <summary>The grants that were not withdrawn, expired ones included, by their hashes.</summary>
    internal IReadOnlyDictionary<ObjectHash, HeldGrant> Grants => _grants;

    /// <summary>The <c>state</c> that the keyring must have.</summary>
    internal ObjectHash State =>
        AccountState.Hash([
            .. _versions.Values.Select(item => AccountState.Line(item.Attribute, item.Version, item.Manifest)),
            .. _grants.Values.Select(held => AccountState.Line(held.Grant.Id, held.Item.Grant)),
        ]);

    /// <summary>Applies the next Change, which is signed and checked.</summary>
    /// <param name="change">The Change.</param>
    /// <param name="hash">Its hash.</param>
    /// <param name="grants">The grants that it brings, in the order of its items.</param>
    internal void Apply(VaultChange change, ObjectHash hash, IReadOnlyList<Grant> grants)
    {
        ApplyItems(change, grants);
        (Counter, LastChange) = (change.Counter, hash);
    }

    /// <summary>A copy. A Change can be tried on it.</summary>
    internal AccountIndex Copy() => Restore(Counter, LastChange, _versions.Values, _grants.Values);

    /// <summary>An index that a device has saved.</summary>
    internal static AccountIndex Restore(long counter, ObjectHash? lastChange, IEnumerable<PutItem> versions, IEnumerable<HeldGrant> grants)
    {
        var index = new AccountIndex { Counter = counter, LastChange = lastChange };
        foreach (PutItem item in versions)
        {
            index._versions.Add((item.Attribute, item.Version), item);
        }

        foreach (HeldGrant held in grants)
        {
            index._grants.Add(held.Item.Grant, held);
        }

        return index;
    }

    private void ApplyItems(VaultChange change, IReadOnlyList<Grant> grants)
    {
        if (change.DeleteAccount)
        {
            _versions.Clear();
            _grants.Clear();
        }

        foreach (PutItem item in change.Put)
        {
            _versions[(item.Attribute, item.Version)] = item;
        }

        foreach (RemoveItem item in change.Remove)
        {
            _versions.Remove((item.Attribute, item.Version));
        }

        foreach ((GrantItem item, Grant grant) in change.Grant.Zip(grants))
        {
            _grants[item.Grant] = new HeldGrant(item, grant);
        }

        foreach (WithdrawItem item in change.Withdraw)
        {
            _grants.Remove(item.Grant);
        }
    }
}
