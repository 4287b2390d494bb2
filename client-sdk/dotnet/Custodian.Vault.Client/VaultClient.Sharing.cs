using Custodian.Vault.Flows;

namespace Custodian.Vault;

// What the user shares with others, and others with the user.
public sealed partial class VaultClient
{
    /// <summary>
    /// A link with which other people add the user as a contact. Give it to them yourself, as a QR code or in a message that does not go
    /// through the vault. A business can publish <see cref="InvitationJson"/> instead.
    /// </summary>
    public string Invitation => OwnInvitation.ToString();

    /// <summary>The same for a business, as the file <c>https://DOMAIN/.well-known/custodian-contact.json</c> of its own site.</summary>
    public string InvitationJson => System.Text.Encoding.UTF8.GetString(OwnInvitation.ToJson());

    /// <summary>The people and businesses that the user knows.</summary>
    public IReadOnlyList<VaultContact> Contacts
    {
        get
        {
            using Keyring keyring = _session.OpenKeyring();
            return [.. keyring.Contacts.Select(ContactFlow.Describe)];
        }
    }

    /// <summary>
    /// The contacts that the user has not confirmed since <see cref="ReplaceKeysAsync"/>. A thief may have added or changed them, so
    /// nothing can be shared with them, and their asks and grants may be the thief's. To confirm one, get the invitation from the contact
    /// again, and call <see cref="AddContactAsync"/>.
    /// </summary>
    public IReadOnlyList<VaultContact> UnconfirmedContacts
    {
        get
        {
            using Keyring keyring = _session.OpenKeyring();
            return [.. Confirmations.FindUnconfirmed(keyring, _session.State.Confirmations).Select(ContactFlow.Describe)];
        }
    }

    /// <summary>
    /// The time by the vault's clock, by which grants end. Compare <see cref="VaultShare.Until"/> with this, and count a grant's end from
    /// it: the device's clock may be wrong. It is the device's time if both agree within five minutes. The client also writes this time
    /// into everything that it signs.
    /// </summary>
    public DateTimeOffset Now => VaultTime.Of(_session.NowMs);

    /// <summary>Everything that the user has shared, in force or not, newest first.</summary>
    public IReadOnlyList<VaultShare> Shares => _sharing.List();

    private Invitation OwnInvitation
    {
        get
        {
            using Keyring keyring = _session.OpenKeyring();
            return new Invitation(_session.Account, keyring.Signing.Public.Thumbprint);
        }
    }

    /// <summary>Adds a contact, or accepts a new invitation of a contact. Either confirms the contact.</summary>
    /// <param name="name">The user's name for them. It replaces the name of a known contact, and may be that of another one.</param>
    /// <param name="invitation">
    /// The text of their <c>custodian-contact.json</c>, or a message of theirs with their link in it, also broken into lines or quoted. It
    /// must not come from the vault, nor be a web page on which others can write.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="FormatException">The text has no invitation, a damaged one, or several.</exception>
    public Task<VaultContact> AddContactAsync(string name, string invitation, CancellationToken cancellation = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(invitation);
        return _contacts.AddAsync(name, InvitationText.Find(invitation, _session.Account), cancellation);
    }

    /// <summary>Gives a contact another name. Only the user sees it.</summary>
    /// <param name="contact">The contact.</param>
    /// <param name="name">The new name.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<VaultContact> RenameContactAsync(VaultContact contact, string name, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(contact);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        return _contacts.RenameAsync(contact, name, cancellation);
    }

    /// <summary>
    /// Whether a contact has shown, by a recent ask or grant, that they have the user's present <see cref="Invitation"/>. Without it, they
    /// see nothing that the user shares or asks. False means that nobody but the contact knows: remind the user to send it.
    /// </summary>
    public bool IsKnownTo(VaultContact contact)
    {
        ArgumentNullException.ThrowIfNull(contact);
        return _reading.IsKnownTo(contact);
    }

    /// <summary>
    /// Removes a contact, and ends what they may read. The user no longer sees what they share and ask. An account has room for about 3,000
    /// contacts.
    /// </summary>
    /// <param name="contact">The contact.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task RemoveContactAsync(VaultContact contact, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(contact);
        return _contacts.RemoveAsync(contact, cancellation);
    }

    /// <summary>Lets a contact read the newest version of an item.</summary>
    /// <param name="id">The item.</param>
    /// <param name="reader">The contact.</param>
    /// <param name="consent">The words that the user agreed to.</param>
    /// <param name="until">The end of the grant. The contact keeps any copy that was read before.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<VaultShare> ShareAsync(
        AttributeId id,
        VaultContact reader,
        VaultConsent consent,
        DateTimeOffset until,
        CancellationToken cancellation = default
    ) => _sharing.ShareAsync(_session.State.Find(id, _session.State.NewestVersion(id)), reader, consent, until, cancellation);

    /// <summary>
    /// Answers an ask: lets the contact read the newest version of an item. The vault then removes the ask for the user's
    /// other devices.
    /// </summary>
    /// <param name="ask">The ask.</param>
    /// <param name="id">The item.</param>
    /// <param name="consent">The words that the user agreed to.</param>
    /// <param name="until">The end of the grant. The contact keeps any copy that was read before.</param>
    /// <param name="cancellation">Cancels.</param>
    public async Task<VaultShare> AnswerAsync(
        VaultAsk ask,
        AttributeId id,
        VaultConsent consent,
        DateTimeOffset until,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(ask);
        VaultShare share = await ShareAsync(id, ask.From, consent, until, cancellation).ConfigureAwait(false);
        await _dismissal.EndAnsweredAsync(ask, cancellation).ConfigureAwait(false);
        return share;
    }

    /// <summary>Ends an ask without sharing anything, as <see cref="AnswerAsync"/> ends it. The contact is not told.</summary>
    public Task DeclineAsync(VaultAsk ask, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(ask);
        return _dismissal.DeclineAsync(ask, cancellation);
    }

    /// <summary>
    /// Ends the reader's access to the version that this grant is for. It also withdraws their other grants of that version, even one that
    /// another device has just given. The reader keeps any copy that was read before.
    /// </summary>
    public Task WithdrawAsync(GrantId grant, CancellationToken cancellation = default) => _sharing.WithdrawAsync(grant, cancellation);

    /// <summary>Ends just this grant. If the reader has another grant of the same version, they can still read it.</summary>
    public Task WithdrawOnlyAsync(GrantId grant, CancellationToken cancellation = default) =>
        _sharing.WithdrawOnlyAsync(grant, cancellation);

    /// <summary>
    /// Makes all paused shares readable again; see <see cref="IsPaused"/>. Call it only after the user has reviewed <see cref="Shares"/>,
    /// and has withdrawn those that they no longer want. It does nothing if sharing is not paused.
    /// </summary>
    public Task ConfirmSharesAsync(CancellationToken cancellation = default) => _sharing.ConfirmAsync(cancellation);

    /// <summary>
    /// The items that contacts share with the user, as of the last <see cref="RefreshAsync"/>. Reads a long list in parts.
    /// </summary>
    public async Task<IReadOnlyList<SharedItem>> SharedWithMeAsync(CancellationToken cancellation = default) =>
        (await ReceivedSharesAsync(cancellation).ConfigureAwait(false)).Items;

    /// <summary>The same, and whose shares the user's keys do not open.</summary>
    public Task<ReceivedShares> ReceivedSharesAsync(CancellationToken cancellation = default) => _reading.ListAsync(cancellation);

    /// <summary>Reads an item that a contact shares. The vault logs this, and the contact sees it in their history.</summary>
    /// <param name="item">The grant.</param>
    /// <param name="destination">Gets the content, once all of it has arrived and was checked.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The owner's description of the content.</returns>
    public Task<VaultCard> GetSharedAsync(
        SharedItem item,
        Stream destination,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _reading.GetAsync(item, destination, progress, cancellation);

    /// <summary>Asks a contact for an item, and proposes the words of the consent.</summary>
    /// <param name="owner">The contact.</param>
    /// <param name="kind">The kind of item that the user wants, such as "passport".</param>
    /// <param name="consent">The words.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task AskAsync(VaultContact owner, string kind, VaultConsent consent, CancellationToken cancellation = default) =>
        _reading.AskAsync(owner, kind, consent, cancellation);

    /// <summary>
    /// The asks that contacts sent to the user, in the order of their arrival, as of the last <see cref="RefreshAsync"/>. Those that this
    /// device has answered or declined keep their places.
    /// </summary>
    public Task<IReadOnlyList<VaultAsk>> AsksAsync(CancellationToken cancellation = default) => Task.Run(_reading.ListAsks, cancellation);
}
