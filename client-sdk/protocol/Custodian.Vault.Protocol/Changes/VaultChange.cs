using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>
/// A signed change of an account, and the only way to change it. The account's signing key signs it. The vault applies all of it or
/// nothing. Each Change names the hash of the one before.
/// </summary>
internal sealed record VaultChange
{
    /// <summary>The most items of one kind.</summary>
    internal const int MaxItems = 100_000;

    private const string Type = "vault-change+jws";

    internal required VaultAccount Account { get; init; }

    /// <summary>One above the counter of the Change before; 1 for the first.</summary>
    internal required long Counter { get; init; }

    /// <summary>Hash of the Change before; null for the first.</summary>
    internal required ObjectHash? Previous { get; init; }

    /// <summary>The keyring after the Change, under the present root.</summary>
    internal required ObjectHash Keyring { get; init; }

    /// <summary>The copy of the keyring under the former root, while the root is being changed.</summary>
    internal ObjectHash? FormerKeyring { get; init; }

    /// <summary>Whether the vault deletes all older keyrings.</summary>
    internal bool ForgetKeyrings { get; init; }

    /// <summary>New <see cref="AccountKeys"/>. The first Change brings them and is signed by their signing key.</summary>
    internal ObjectHash? Keys { get; init; }

    internal ImmutableArray<PutItem> Put { get; init; } = [];

    internal ImmutableArray<RemoveItem> Remove { get; init; } = [];

    internal ImmutableArray<GrantItem> Grant { get; init; } = [];

    internal ImmutableArray<WithdrawItem> Withdraw { get; init; } = [];

    /// <summary>Whether the vault deletes the account's data.</summary>
    internal bool DeleteAccount { get; init; }

    /// <summary>Every object that the Change names, except contents, each once.</summary>
    internal IEnumerable<ObjectHash> Objects => NamedObjects.Distinct();

    /// <summary>The same, each as often as the Change names it.</summary>
    internal IEnumerable<ObjectHash> NamedObjects =>
        new[] { Keyring, FormerKeyring, Keys }
            .OfType<ObjectHash>()
            .Concat(Put.SelectMany(i => new[] { i.Manifest, i.Card, i.Key }))
            .Concat(Grant.SelectMany(i => new[] { i.Grant, i.Key, i.Consent, i.OwnConsent }))
            .Concat(Withdraw.Select(i => i.Withdrawal));

    internal string Sign(PrivateJwk signing) => Jws.Sign(Type, signing, json =>
        {
            Account.Write(json);
            json.WriteNumber("counter", Counter);
            json.WriteHash("previous", Previous);
            json.WriteHash("keyring", Keyring);
            json.WriteHash("former_keyring", FormerKeyring);
            json.WriteFlag("forget_keyrings", ForgetKeyrings);
            json.WriteHash("keys", Keys);
            json.WriteList("put", Put, item => item.Write(json));
            json.WriteList("remove", Remove, item => item.Write(json));
            json.WriteList("grant", Grant, item => item.Write(json));
            json.WriteList("withdraw", Withdraw, item => item.Write(json));
            json.WriteFlag("delete_account", DeleteAccount);
        });

    /// <exception cref="VaultFormatException">It is no Change, or not signed by this key.</exception>
    internal static VaultChange Verify(string jws, PublicJwk signing) => Read(Jws.Verify(Type, jws, signing));

    /// <summary>Reads a Change without checking its signature, when the key that must have signed it is not known yet.</summary>
    /// <exception cref="VaultFormatException">It is no Change.</exception>
    internal static VaultChange ReadUnverified(string jws) => Read(Jws.ReadUnverified(Type, jws));

    private static VaultChange Read(byte[] payload) => Jws.Read(payload, "change", fields => new VaultChange
        {
            Account = VaultAccount.Read(fields),
            Counter = fields.Number("counter", 1),
            Previous = fields.OptionalHash("previous"),
            Keyring = fields.Hash("keyring"),
            FormerKeyring = fields.OptionalHash("former_keyring"),
            ForgetKeyrings = fields.Flag("forget_keyrings"),
            Keys = fields.OptionalHash("keys"),
            Put = fields.List("put", MaxItems, PutItem.Read),
            Remove = fields.List("remove", MaxItems, RemoveItem.Read),
            Grant = fields.List("grant", MaxItems, GrantItem.Read),
            Withdraw = fields.List("withdraw", MaxItems, WithdrawItem.Read),
            DeleteAccount = fields.Flag("delete_account"),
        });
}
