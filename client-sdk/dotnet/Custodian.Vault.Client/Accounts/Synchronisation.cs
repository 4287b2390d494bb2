using System.Collections.Immutable;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>
/// Checks a vault's answer, and updates the device's state. Only the root opens the keyring. The keyring has the counter, and a hash
/// over everything in the account. So the vault can neither hide a version or a grant, nor bring back an old one, nor add one.
/// </summary>
internal static class Synchronisation
{
    /// <summary>Applies a whole answer, or refuses all of it.</summary>
    /// <param name="known">The device's state before.</param>
    /// <param name="answer">The vault's answer for the counter of <paramref name="known"/>.</param>
    /// <param name="account">The account.</param>
    /// <param name="key">The key of the keyring.</param>
    /// <exception cref="VaultException">
    /// The vault shows older or contradictory data, or the root does not open the account.
    /// </exception>
    internal static DeviceState Apply(DeviceState known, OpenAnswer answer, VaultAccount account, byte[] key)
    {
        try
        {
            if (answer.State.Keyrings.Count == 0)
            {
                return ReadEmpty(known, answer.State);
            }

            AccountIndex index = known.Index.Copy();
            VaultChange[] changes = ParallelWork.Select(answer.Changes, VaultChange.ReadUnverified);
            foreach ((string jws, VaultChange change) in answer.Changes.Zip(changes))
            {
                RequireNext(index, change, account);
                index.Apply(change, ObjectHash.Of(jws), [.. change.Grant.Select(item => Grant.ReadUnverified(answer.Find(item.Grant)))]);
            }

            RequireEnd(index, answer.State);
            DeviceState state = changes.Length == 0 ? known : Read(known with { Index = index }, answer, changes, key);
            return TakeConfirmations(state, answer.Confirmations, key);
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }

    /// <summary>Reads an account without data, because it is new or was deleted. Its next Change continues the counter.</summary>
    internal static DeviceState ReadEmpty(DeviceState known, Protocol.Wire.AccountState state)
    {
        if (known.Keyring.Length > 0)
        {
            throw new VaultException(
                VaultFailure.AccountGone,
                "the vault says that the account was deleted; if no device of yours did that, the vault hides it"
            );
        }

        ObjectHash? last = ObjectHash.TryRead(state.Change.Span, out ObjectHash hash) ? hash : null;
        return known with { Index = AccountIndex.Restore((long)state.Counter, last, [], []) };
    }

    internal static VaultException OlderData(bool lacksChanges = true) =>
        Contradiction("it shows older data than this device saw before, or leaves Changes out", lacksChanges);

    private static DeviceState Read(DeviceState state, OpenAnswer answer, VaultChange[] changes, byte[] key)
    {
        VaultChange last = changes[^1];
        string text = FindKeyring(answer, last, key);
        using var keyring = Keyring.Open(text, key);
        VaultChange.Verify(answer.Changes[^1], keyring.ChangeSigning);
        if (keyring.Counter != state.Index.Counter || keyring.State != state.Index.State)
        {
            throw Contradiction("its list is not the one that the owner's last device stored");
        }

        ImmutableDictionary<ObjectHash, GivenGrant> given = ReadGiven(state, answer, changes);
        return state with
        {
            Keyring = text,
            IsRootChanging = last.FormerKeyring is not null,
            Cards = ReadCards(state, answer, keyring.Own),
            Given = given,
            ReplyLog = state.ReplyLog.With(answer.Answers, given),
        };
    }

    /// <summary>
    /// Adopts the vault's list of confirmed contacts. If that list is missing or not valid under the present keys, the device keeps its own
    /// list.
    /// </summary>
    private static DeviceState TakeConfirmations(DeviceState state, string sent, byte[] key)
    {
        if (sent.Length == 0 || sent == state.Confirmations || state.Keyring.Length == 0)
        {
            return state;
        }

        using var keyring = Keyring.Open(state.Keyring, key);
        return Confirmations.Count(sent, keyring) ? state with { Confirmations = sent } : state;
    }

    /// <summary>The keyring that this root opens: the present one, or its copy under the former root.</summary>
    private static string FindKeyring(OpenAnswer answer, VaultChange last, byte[] key)
    {
        foreach (ObjectHash hash in new[] { last.Keyring, last.FormerKeyring }.OfType<ObjectHash>())
        {
            string keyring = answer.Find(hash);
            if (Keyring.IsUnder(keyring, key))
            {
                return keyring;
            }
        }

        throw VaultException.WrongRoot();
    }

    private static ImmutableDictionary<(AttributeId, uint), Card> ReadCards(DeviceState state, OpenAnswer answer, byte[] own)
    {
        PutItem[] changed =
        [
            .. state
                .Index.Versions.Where(held => answer.Has(held.Value.Manifest) || !state.Cards.ContainsKey(held.Key))
                .Select(held => held.Value),
        ];
        Card[] read = ParallelWork.Select(changed, item =>
        {
            using ItemKey dek = OpenKey(item, answer.Find(item.Manifest), answer.Find(item.Key), own, out Manifest manifest);
            return Card.OpenOwn(answer.Find(item.Card), dek, manifest);
        });
        var cards = state.Cards.ToBuilder();
        cards.RemoveRange(state.Cards.Keys.Where(version => !state.Index.Versions.ContainsKey(version)));
        foreach ((PutItem item, Card card) in changed.Zip(read))
        {
            cards[(item.Attribute, item.Version)] = card;
        }

        return cards.ToImmutable();
    }

    /// <summary>Checks that manifest and key belong to this version, and unwraps the item's key.</summary>
    /// <exception cref="VaultFormatException">They belong to another version.</exception>
    internal static ItemKey OpenKey(PutItem item, string manifestJws, string wrappedKey, byte[] own, out Manifest manifest)
    {
        manifest = Manifest.ReadKnown(manifestJws);
        bool isThis =
            ObjectHash.Of(manifestJws) == item.Manifest
            && (manifest.Attribute, manifest.Version, manifest.Content) == (item.Attribute, item.Version, item.Content);
        return isThis
            ? ItemKey.UnwrapOwn(wrappedKey, own, manifest)
            : throw new VaultFormatException("manifest", "the one of this attribute and version");
    }

    private static ImmutableDictionary<ObjectHash, GivenGrant> ReadGiven(DeviceState state, OpenAnswer answer, VaultChange[] changes)
    {
        var given = state.Given.ToBuilder();
        foreach (VaultChange change in changes)
        {
            foreach (GrantItem item in change.Grant)
            {
                given[item.Grant] = new GivenGrant(item, answer.Find(item.Grant), answer.Find(item.OwnConsent), Withdrawn: null);
            }

            foreach (WithdrawItem item in change.Withdraw.Where(item => given.ContainsKey(item.Grant)))
            {
                given[item.Grant] = given[item.Grant] with { Withdrawn = Withdrawal.ReadKnown(answer.Find(item.Withdrawal)).Time };
            }
        }

        return given.ToImmutable();
    }

    private static void RequireNext(AccountIndex index, VaultChange change, VaultAccount account)
    {
        // A new device has nothing to compare the first Change with. Its counter can be high, because it continues the counter of an
        // account that was deleted.
        bool follows = index.Counter == 0 || (change.Counter == index.Counter + 1 && change.Previous == index.LastChange);
        if (!follows || change.Account != account)
        {
            throw Contradiction("its Changes do not follow the last one that this device saw");
        }
    }

    private static void RequireEnd(AccountIndex index, Protocol.Wire.AccountState state)
    {
        bool isLast = ObjectHash.TryRead(state.Change.Span, out ObjectHash last) && last == index.LastChange;
        if (!isLast || state.Counter != (ulong)index.Counter)
        {
            throw OlderData(lacksChanges: state.Counter <= (ulong)index.Counter);
        }
    }

    private static VaultException Contradiction(string why, bool lacksChanges = false) =>
        new(VaultFailure.Untrustworthy, $"do not trust the vault: {why}") { LacksChanges = lacksChanges };
}
