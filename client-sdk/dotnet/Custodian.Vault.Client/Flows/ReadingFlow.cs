using System.Text;
using Custodian.Vault.Transport;
using Grant = Custodian.Vault.Protocol.Grant;

namespace Custodian.Vault.Flows;

/// <summary>The reader's side of consent: reads the items that contacts share, and handles asks.</summary>
internal sealed class ReadingFlow(VaultSession session, ContactFlow contacts)
{
    /// <summary>
    /// Lists the items that contacts share with the user. Leaves out a grant that its owner did not sign, or that comes from a stranger.
    /// </summary>
    internal async Task<ReceivedShares> ListAsync(CancellationToken cancellation)
    {
        session.Calls.RequireLogin();
        IReadOnlyList<ReceivedGrant> grants = await ReceivedGrants.ReadAsync(session, cancellation).ConfigureAwait(false);
        return await Task.Run(() => List(grants), cancellation).ConfigureAwait(false);
    }

    /// <summary>Reads an item that a contact shares. The vault logs this for both sides before it sends anything.</summary>
    internal async Task<VaultCard> GetAsync(
        SharedItem item,
        Stream destination,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        if (item.IsWithdrawn)
        {
            // It may be signed by a former key, which a thief can have. No honest vault gives its content.
            throw new VaultException(VaultFailure.GrantEnded, "your contact has withdrawn this");
        }

        return await GetAsync(item.SignedGrant, destination, long.MaxValue, progress, cancellation).ConfigureAwait(false);
    }

    /// <summary>The same for a grant that the caller has checked. Takes no content of more than <paramref name="maxSize"/> bytes.</summary>
    internal async Task<VaultCard> GetAsync(
        string signedGrant,
        Stream destination,
        long maxSize,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        session.Calls.RequireLogin();
        using Keyring keyring = session.OpenKeyring();
        var grant = Grant.ReadUnverified(signedGrant);
        ObjectHash hash = ObjectHash.Of(signedGrant);
        var read = new GrantedRead(session.Account.Vault, hash, Identifier16.Draw(), session.NowMs);
        ReadRequest request = StoringFlow.RequestOf(grant.Attribute, grant.Version);
        request.Read = read.Sign(keyring.Signing);
        Opened? opened = null;
        try
        {
            using ArrivingCiphertext ciphertext = new(Ciphertext.Create);
            await session
                .Calls.DownloadAsync(
                    request,
                    start =>
                    {
                        opened ??= Open(start, grant, hash, keyring);
                        return opened.Card.Size <= maxSize
                            ? Content.SizeOf(opened.Card.Size)
                            : throw VaultException.TooLarge($"the item has {opened.Card.Size} bytes, which is more than {maxSize}");
                    },
                    ciphertext,
                    VaultProgress.Of(VaultStage.Downloading, progress),
                    cancellation
                )
                .ConfigureAwait(false);
            (ItemKey key, Manifest manifest, Card card) = opened!;
            await Ciphertext
                .DecryptAsync(
                    ciphertext.Read(manifest.Content),
                    destination,
                    key,
                    session.Account.Vault,
                    grant.Attribute,
                    progress,
                    cancellation
                )
                .ConfigureAwait(false);
            return new VaultCard(card.Name, card.Type, card.File);
        }
        finally
        {
            opened?.Key.Dispose();
        }
    }

    /// <summary>Asks a contact for an item.</summary>
    internal async Task AskAsync(VaultContact owner, string kind, VaultConsent consent, CancellationToken cancellation)
    {
        InputCheck.Check(consent);
        InputCheck.Check(new VaultCard(kind));
        using Keyring keyring = session.OpenKeyring();
        Contact contact = ContactFlow.Find(keyring, owner);
        AccountKeys keys = await contacts.KeysAsync(contact, cancellation).ConfigureAwait(false);
        IPublicReadingKey reading = await contacts.ReadingKeyAsync(contact, keys, cancellation).ConfigureAwait(false);
        var ask = new Ask(session.Account, contact.Account, kind, consent.At(session.NowMs), session.NowMs);
        if (keys.Counter > contact.Counter && !session.IsReadOnly)
        {
            await session.ChangeAsync(draft => ContactFlow.Remember(draft, keys), cancellation).ConfigureAwait(false);
        }

        await session.Calls.AskAsync(contact.Account, ask.Seal(keyring.Signing, reading), cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Lists the items that contacts ask for. Leaves out an ask that its asker did not sign, or that comes from a stranger.
    /// </summary>
    internal IReadOnlyList<VaultAsk> ListAsks()
    {
        session.Calls.RequireLogin();
        using Keyring keyring = session.OpenKeyring();
        return [.. Asks().Select(ask => Describe(ask, keyring)).OfType<VaultAsk>()];
    }

    /// <summary>
    /// Whether a contact has sent an ask or a grant for the user's newest reading keys. Their device takes such a key only after it has
    /// checked it against the user's present invitation.
    /// </summary>
    internal bool IsKnownTo(VaultContact contact)
    {
        using Keyring keyring = session.OpenKeyring();
        Keyring narrowed = keyring with { Reading = [keyring.Reading[0]], FormerOwn = [], Contacts = [ContactFlow.Find(keyring, contact)] };
        return session.Received.Grants.Any(grant => Describe(grant, narrowed) is not null)
            || Asks().Any(ask => Describe(ask, narrowed) is not null);
    }

    private List<string> Asks() => session.State.ReplyLog.ListAsks(session.Received, session.NowMs);

    private static Opened Open(ReadStart start, Grant grant, ObjectHash hash, Keyring keyring)
    {
        try
        {
            var manifest = Manifest.ReadKnown(start.Manifest);
            bool isGranted =
                ObjectHash.Of(start.Manifest) == grant.Manifest
                && (manifest.Owner, manifest.Attribute, manifest.Version) == (grant.Owner, grant.Attribute, grant.Version);
            if (!isGranted)
            {
                throw new VaultFormatException("manifest", "the one that the grant names");
            }

            var key = ItemKey.UnwrapGranted(start.Key.ToStringUtf8(), keyring.ReadingKeys(grant.Reader.Vault), hash, manifest);
            return new Opened(key, manifest, Card.Open(start.Card.ToStringUtf8(), key, manifest));
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }

    private ReceivedShares List(IEnumerable<ReceivedGrant> grants)
    {
        using Keyring keyring = session.OpenKeyring();
        List<VaultContact> unreadableFrom = [];
        SharedItem[] items = [.. grants.Select(received => Describe(received, keyring, unreadableFrom)).OfType<SharedItem>()];
        return new ReceivedShares(items, [.. unreadableFrom.Distinct()]);
    }

    private SharedItem? Describe(ReceivedGrant received, Keyring keyring, List<VaultContact>? unreadableFrom = null)
    {
        Grant? grant = null;
        try
        {
            VaultAccount owner = Grant.ReadUnverified(received.Grant).Owner;
            if (keyring.Contacts.FirstOrDefault(known => known.Account == owner) is not { } contact)
            {
                return null;
            }

            grant = Verify(received, contact);
            var consent = Consent.OpenGranted(
                Encoding.UTF8.GetString(received.Consent.Span),
                keyring.ReadingKeys(session.Account.Vault),
                grant,
                out string json
            );
            return grant.Reader != session.Account || grant.Owner != owner
                ? null
                : new SharedItem(
                    grant.Id,
                    ContactFlow.Describe(contact),
                    VaultTime.Of(grant.From),
                    VaultTime.Of(grant.Until),
                    received.Withdrawal.Length > 0,
                    VaultConsent.Of(consent)
                )
                {
                    SignedGrant = received.Grant,
                    SignedConsent = json,
                    IsHybrid = grant.IsHybrid,
                };
        }
        catch (VaultFormatException)
        {
            if (grant?.Reader == session.Account && grant.Until > session.NowMs && received.Withdrawal.Length == 0)
            {
                unreadableFrom?.Add(ContactFlow.Describe(keyring, grant.Owner));
            }

            return null;
        }
    }

    /// <summary>
    /// Checks the signature of a grant. When a contact replaces their keys, all their grants are withdrawn and stay as proof. So a grant
    /// that is not withdrawn must be signed by the contact's present key: a thief may have a former key.
    /// </summary>
    private static Grant Verify(ReceivedGrant received, Contact owner)
    {
        IEnumerable<PublicJwk> keys = received.Withdrawal.Length > 0 ? owner.Keys : owner.Keys.Where(key => key == owner.SigningKey);
        VaultFormatException? last = null;
        foreach (PublicJwk key in keys)
        {
            try
            {
                return Grant.Verify(received.Grant, key);
            }
            catch (VaultFormatException wrong) when (wrong.IsSignature)
            {
                last = wrong;
            }
        }

        throw last ?? new VaultFormatException("grant", "signed by a contact whose key is known");
    }

    private VaultAsk? Describe(string jwe, Keyring keyring)
    {
        try
        {
            (string jws, VaultAccount asker) = Ask.Open(jwe, keyring.ReadingKeys(session.Account.Vault));
            if (keyring.Contacts.FirstOrDefault(known => known.Account == asker) is not { SigningKey: { } signing } contact)
            {
                return null;
            }

            var ask = Ask.Verify(jws, signing);
            SettledAsk? settled = session.State.ReplyLog.FindSettled(jwe);
            return ask.Owner != session.Account
                ? null
                : new VaultAsk(ContactFlow.Describe(contact), ask.Kind, VaultConsent.Of(ask.Consent), VaultTime.Of(ask.Time))
                {
                    IsAnswered = settled is not null || session.State.Answered.Contains(ObjectHash.Of(jwe)),
                    IsDeclined = settled is { IsDeclined: true },
                    Jwe = jwe,
                };
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }

    private sealed record Opened(ItemKey Key, Manifest Manifest, Card Card);
}
