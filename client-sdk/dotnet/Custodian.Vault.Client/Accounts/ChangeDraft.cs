using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>
/// The next Change of an account. If another device was faster, a new draft begins from the newest state, so the other device's change is
/// not lost.
/// </summary>
internal sealed class ChangeDraft : IDisposable
{
    private readonly DeviceState _state;
    private readonly Keyring _present;
    private readonly List<string> _objects = [];
    private readonly List<PutItem> _put = [];
    private readonly List<RemoveItem> _remove = [];
    private readonly List<(GrantItem Item, Grant Grant)> _grants = [];
    private readonly List<WithdrawItem> _withdraw = [];
    private readonly Dictionary<ObjectHash, string> _answers = [];
    private AccountKeys? _newKeys;
    private string _confirmations = "";

    private ChangeDraft(DeviceState state, Keyring present, VaultAccount account, long nowMs)
    {
        (_state, _present, Keyring, Account, NowMs) = (state, present, present, account, nowMs);
    }

    internal VaultAccount Account { get; }

    internal long NowMs { get; }

    /// <summary>The keyring after the Change. Counter and state are set when it is signed.</summary>
    internal Keyring Keyring { get; set; }

    /// <summary>The contacts that were not confirmed before the Change.</summary>
    internal IReadOnlyList<Contact> Unconfirmed => Confirmations.FindUnconfirmed(_present, _state.Confirmations);

    /// <summary>Whether the Change brings another signing key, as it does after a theft.</summary>
    internal bool ReplacesKeys => Keyring.Signing != _present.Signing;

    internal bool ForgetKeyrings { get; set; }

    internal bool DeleteAccount { get; set; }

    /// <summary>Whether the owner has confirmed the paused grants, so that the Change makes them readable again.</summary>
    internal bool ConfirmsGrants { get; set; }

    /// <summary>Begins the next Change of an account.</summary>
    /// <param name="state">The newest state that the device knows.</param>
    /// <param name="key">The key of the keyring.</param>
    /// <param name="account">The account.</param>
    /// <param name="nowMs">The time in Unix ms.</param>
    internal static ChangeDraft Next(DeviceState state, byte[] key, VaultAccount account, long nowMs) =>
        new(state, Keyring.Open(state.Keyring, key), account, nowMs);

    /// <summary>Begins the first Change of an account, with new keys.</summary>
    /// <param name="state">The vault's description of the empty account.</param>
    /// <param name="account">The account.</param>
    /// <param name="rsaBits">The length of the reading key; 0 for P-256.</param>
    /// <param name="nowMs">The time in Unix ms.</param>
    internal static ChangeDraft First(DeviceState state, VaultAccount account, int rsaBits, long nowMs)
    {
        byte[] own = Pinned.Bytes(ItemKey.Size);
        RandomNumberGenerator.Fill(own);
        var keyring = new Keyring(1, own, PrivateJwk.GeneratePoint(), [PrivateJwk.GenerateReading(rsaBits)], [], default);
        var draft = new ChangeDraft(state, keyring, account, nowMs);
        draft.PublishKeys(counter: 1);
        return draft;
    }

    /// <summary>Adds an object that an item names.</summary>
    internal ObjectHash Add(string item)
    {
        _objects.Add(item);
        return ObjectHash.Of(item);
    }

    internal void Put(PutItem item) => _put.Add(item);

    /// <summary>Stores a version of an item whose content is uploaded.</summary>
    internal void Put(AttributeId itemId, uint version, ItemKey key, string card, ObjectHash content)
    {
        var manifest = new Manifest(Account, itemId, version, key.Commitment, content, ObjectHash.Of(card), NowMs);
        Put(new PutItem(itemId, version, Add(manifest.Sign(_present.Signing)), Add(card), Add(key.WrapForOwner(Keyring.Own)), content));
    }

    /// <summary>Deletes a version, and ends its grants.</summary>
    internal void Remove(AttributeId itemId, uint version)
    {
        foreach (
            HeldGrant held in _state.Index.Grants.Values.Where(held => (held.Grant.Attribute, held.Grant.Version) == (itemId, version))
        )
        {
            Withdraw(held.Item.Grant);
        }

        _remove.Add(new RemoveItem(itemId, version));
    }

    /// <summary>Signs a grant, and adds it with the objects that belong to it. It has an answer if a request asked for it.</summary>
    internal void Give(Grant grant, ItemKey key, IPublicReadingKey reader, byte[] consent, Answer? answer = null)
    {
        ObjectHash hash = Add(grant.Sign(_present.Signing));
        var item = new GrantItem(
            hash,
            Add(key.WrapForReader(reader, hash)),
            Add(answer?.SealForReader(consent, reader) ?? Consent.SealForReader(consent, reader)),
            Add(Consent.SealForOwner(consent, Keyring.Own))
        );
        _grants.Add((item, grant));
        if (answer is not null)
        {
            _answers.Add(hash, answer.SealForOwner(Keyring.Own));
        }
    }

    internal void Withdraw(ObjectHash grant) =>
        _withdraw.Add(new WithdrawItem(grant, Add(new Withdrawal(Account.Vault, grant, NowMs).Sign(_present.Signing))));

    /// <summary>Ends all grants, also those that another device has just given.</summary>
    internal void WithdrawAll()
    {
        foreach (ObjectHash grant in _state.Index.Grants.Keys.Except(_withdraw.Select(item => item.Grant)).ToArray())
        {
            Withdraw(grant);
        }
    }

    /// <summary>Adds a contact, or replaces the one of the same account. The other contacts stay confirmed or unconfirmed.</summary>
    internal void Keep(Contact contact, bool isConfirmed)
    {
        Contact[] others = [.. Keyring.Contacts.Where(known => known.Account != contact.Account)];
        Keyring = Keyring with { Contacts = [.. others, contact] };
        if (isConfirmed && Confirmations.AreNeeded(Keyring))
        {
            _confirmations = Confirmations.Seal([.. others.Except(Unconfirmed), contact], Keyring);
        }
    }

    /// <summary>Publishes the keys of <see cref="Keyring"/>. Others encrypt for the newest reading key.</summary>
    internal void PublishKeys(long counter) =>
        _newKeys = new AccountKeys(Account, counter, Keyring.Signing.Public, [Keyring.Reading[0].Public]);

    /// <summary>
    /// Signs the Change with the account's present key. The Change also withdraws the grants that a backup has revived.
    /// </summary>
    /// <param name="key">The key of the keyring under the present root.</param>
    /// <param name="formerKey">The key under the former root, while the root is being changed; else null.</param>
    /// <exception cref="VaultException">The keyring has become too large.</exception>
    internal SignedChange Sign(byte[] key, byte[]? formerKey)
    {
        if (!DeleteAccount)
        {
            Array.ForEach([.. _state.BroughtBack.Except(_withdraw.Select(item => item.Grant))], Withdraw);
        }

        var change = new VaultChange
        {
            Account = Account,
            Counter = _state.Index.Counter + 1,
            Previous = _state.Index.LastChange,
            Keyring = default,
            Keys = _newKeys is { } keys ? Add(keys.Sign(Keyring.Signing)) : null,
            ForgetKeyrings = ForgetKeyrings,
            Put = [.. _put],
            Remove = [.. _remove],
            Grant = [.. _grants.Select(given => given.Item)],
            Withdraw = [.. _withdraw],
            DeleteAccount = DeleteAccount,
        };
        AccountIndex after = _state.Index.Copy();
        after.Apply(change, default, [.. _grants.Select(given => given.Grant)]);
        Keyring next = Keyring with
        {
            Counter = change.Counter,
            State = after.State,
            FormerSigning = ReplacesKeys ? _present.Signing.Public : null,
        };
        change = change with { Keyring = Add(Seal(next, key)), FormerKeyring = formerKey is null ? null : Add(Seal(next, formerKey)) };
        return new SignedChange(change.Sign(_present.Signing), _objects)
        {
            Confirmations = _confirmations,
            Answers = _answers,
            WaitsForPause = _grants.Count > 0 || (formerKey is not null && !_state.IsRootChanging),
            KeepsPause = !ConfirmsGrants && !DeleteAccount && LeavesValidGrants(after),
        };
    }

    /// <summary>Whether a grant from before this Change is still valid after it. If none is, a pause has nothing left to protect.</summary>
    private bool LeavesValidGrants(AccountIndex after) =>
        _state.Index.Grants.Any(held => held.Value.Grant.Until > NowMs && after.Grants.ContainsKey(held.Key));

    /// <summary>
    /// Encrypts a keyring, and reads it back. If a stored keyring could not be read, nobody could ever open the account again.
    /// </summary>
    /// <exception cref="VaultException">The keyring is too large.</exception>
    internal static string Seal(Keyring keyring, byte[] key)
    {
        try
        {
            string sealedKeyring = keyring.Seal(key);
            Keyring.Open(sealedKeyring, key).Dispose();
            return sealedKeyring;
        }
        catch (VaultFormatException full)
        {
            throw new VaultException(VaultFailure.TooLarge, $"the account has no room for it: {full.Message}", full);
        }
    }

    public void Dispose()
    {
        _present.Dispose();
        Keyring.Dispose();
    }
}
