using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>Decides whether a Change can be applied to an account. The vault checks this before it commits the Change.</summary>
internal sealed class ChangeRule
{
    private const string WithObjects = "with every object that it names, unless the vault has it";

    private readonly VaultAccount _account;
    private readonly IAccountContents _contents;
    private readonly VaultChange _change;
    private readonly PublicJwk _signing;
    private readonly HashSet<ObjectHash> _withdrawn;

    // The manifests of versions that the Change puts.
    private readonly Dictionary<(AttributeId, uint), ObjectHash> _put = [];

    private ChangeRule(VaultAccount account, IAccountContents contents, VaultChange change, PublicJwk signing)
    {
        (_account, _contents, _change, _signing) = (account, contents, change, signing);
        _withdrawn = [.. change.Withdraw.Select(item => item.Grant)];
    }

    /// <summary>Checks a Change and everything that it brings.</summary>
    /// <param name="jws">The Change.</param>
    /// <param name="account">The account of the caller.</param>
    /// <param name="contents">The account's contents.</param>
    /// <returns>Null if the Change does not follow the last one (<c>CHANGED</c>).</returns>
    /// <exception cref="VaultFormatException">The Change is malformed, breaks a rule or has a wrong signature.</exception>
    internal static AcceptedChange? Check(string jws, VaultAccount account, IAccountContents contents)
    {
        var claimed = VaultChange.ReadUnverified(jws);
        if (claimed.Counter != contents.Counter + 1 || claimed.Previous != contents.LastChange)
        {
            return null;
        }

        AccountKeys? keys = claimed.Keys is { } hash ? AccountKeys.Verify(Find(contents, hash, "change.keys")) : null;
        PublicJwk signing = contents.Signing ?? keys?.Signing ?? throw new VaultFormatException("change.keys", "there in the first Change");
        var change = VaultChange.Verify(jws, signing);
        Require(change.Account == account && (keys is null || keys.Account == account), "change.sub", "the account of the access token");
        return new ChangeRule(account, contents, change, signing).Accept(ObjectHash.Of(jws), keys);
    }

    private AcceptedChange Accept(ObjectHash hash, AccountKeys? keys)
    {
        Require(_change.Objects.All(_contents.HasObject), "objects", WithObjects);
        ImmutableArray<Manifest> manifests = [.. _change.Put.Select(Put)];
        ImmutableArray<Grant> grants = [.. _change.Grant.Select(Grant)];
        RequireEach(_change.Remove, "change.remove", CanRemove, "versions that the account has, with their grants withdrawn");
        RequireEach(_change.Withdraw, "change.withdraw", CanWithdraw, "grants in force and their withdrawals");
        RequireDistinct(_change.Remove, "change.remove");
        RequireDistinct(_change.Grant.Select(item => item.Grant), "change.grant");
        RequireDistinct(_change.Withdraw.Select(item => item.Grant), "change.withdraw");
        return new AcceptedChange(_change, hash, keys, manifests, grants);
    }

    private Manifest Put(PutItem item, int i)
    {
        string path = $"change.put[{i}]";
        HeldVersion? held = _contents.FindVersion(item.Attribute, item.Version);
        string jws = Find(_contents, item.Manifest, path);

        // After a theft, manifests signed by the former key still count.
        Manifest manifest = held?.Manifest == item.Manifest ? Manifest.ReadKnown(jws) : Manifest.Verify(jws, _signing);
        bool isSame =
            (manifest.Owner, manifest.Attribute, manifest.Version, manifest.Content, manifest.Card)
            == (_account, item.Attribute, item.Version, item.Content, item.Card);
        Require(isSame, path + ".manifest", "the manifest of this version, content and card");
        Require(
            held is null ? IsNext(item) : held.Content == item.Content,
            path + ".version",
            "one above the newest, or one with this content"
        );
        Require(
            held is null || held.Manifest == item.Manifest || AreWithdrawn(item.Attribute, item.Version),
            path,
            "not granted to anybody"
        );
        Require(_contents.HasContent(item.Content), path + ".content", "uploaded before");
        Require(_put.TryAdd((item.Attribute, item.Version), item.Manifest), path, "there once");
        return manifest;
    }

    private bool IsNext(PutItem item) =>
        item.Version == _contents.NewestVersion(item.Attribute) + 1L || _put.ContainsKey((item.Attribute, item.Version - 1));

    private Grant Grant(GrantItem item, int i)
    {
        string path = $"change.grant[{i}]";
        var grant = Protocol.Grant.Verify(Find(_contents, item.Grant, path), _signing);
        Require(grant.Owner == _account && grant.Reader != _account, path, "given by this account to another");
        ObjectHash? manifest = _put.TryGetValue((grant.Attribute, grant.Version), out ObjectHash put)
            ? put
            : _contents.FindVersion(grant.Attribute, grant.Version)?.Manifest;
        Require(manifest == grant.Manifest, path + ".manifest", "the manifest of a version that the account has");
        Require(!_contents.HasGrant(item.Grant), path, "new");
        return grant;
    }

    private bool CanRemove(RemoveItem item) =>
        _contents.FindVersion(item.Attribute, item.Version) is not null
        && !_put.ContainsKey((item.Attribute, item.Version))
        && AreWithdrawn(item.Attribute, item.Version);

    private bool CanWithdraw(WithdrawItem item)
    {
        var withdrawal = Withdrawal.Verify(Find(_contents, item.Withdrawal, "change.withdraw"), _signing);
        return (withdrawal.Vault, withdrawal.Grant) == (_account.Vault, item.Grant) && _contents.HasGrant(item.Grant);
    }

    private bool AreWithdrawn(AttributeId itemId, uint version) => _contents.GrantsOf(itemId, version).All(_withdrawn.Contains);

    private static void RequireEach<T>(ImmutableArray<T> items, string field, Func<T, bool> rule, string expected) =>
        Require(items.All(rule), field, expected);

    private static void RequireDistinct<T>(IEnumerable<T> items, string field)
    {
        var seen = new HashSet<T>();
        Require(items.All(seen.Add), field, "distinct items");
    }

    private static string Find(IAccountContents contents, ObjectHash hash, string path) =>
        contents.FindObject(hash) ?? throw new VaultFormatException(path, WithObjects);

    private static void Require(bool holds, string field, string expected)
    {
        if (!holds)
        {
            throw new VaultFormatException(field, expected);
        }
    }
}
