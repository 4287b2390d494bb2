using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>
/// The user's account after a reset set it aside and another account began in its place. The vault keeps it for a year. One more Change
/// after its last one brings it back. Only the account's own signing key can sign that Change.
/// </summary>
internal static class ReplacedAccount
{
    /// <summary>The newest older account that this key opens; null if there is none.</summary>
    internal static OlderAccount? Find(OpenAnswer answer, byte[] key) =>
        answer.Older.Where(older => KeyringOf(older, key) is not null).MaxBy(older => older.Counter);

    /// <summary>Brings the account back. If another device of the user was faster, there is nothing left to do.</summary>
    /// <param name="session">The session of the account. Its state is the device's earlier knowledge.</param>
    /// <param name="isRecovered">
    /// Whether the root was just recovered from where it is kept. Must be true if two roots open the account, because the other root then
    /// stops working.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">The vault shows an older state of the account than this device saw.</exception>
    internal static async Task BringBackAsync(VaultSession session, bool isRecovered, CancellationToken cancellation)
    {
        OpenAnswer answer = await session.Calls.OpenAsync(session.State.Index.Counter, cancellation).ConfigureAwait(false);
        if (Find(answer, session.Key) is not { } older)
        {
            return;
        }

        if (older.Keyrings.Count > 1 && !isRecovered)
        {
            throw RootChange.IsGoingOn();
        }

        try
        {
            await ChangeDelivery.TrySendAsync(session, SignNextChange(older, session), cancellation).ConfigureAwait(false);
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }

    /// <summary>Builds the Change that brings the account back. It follows the account's last Change, and alters no item.</summary>
    private static SignedChange SignNextChange(OlderAccount older, VaultSession session)
    {
        string text = KeyringOf(older, session.Key)!;
        using var keyring = Keyring.Open(text, session.Key);
        AccountIndex known = session.State.Index;
        var shown = VaultChange.Verify(older.Change, keyring.ChangeSigning);
        var last = ObjectHash.Of(older.Change);
        bool isLast =
            shown.Counter == keyring.Counter && (shown.Keyring == ObjectHash.Of(text) || shown.FormerKeyring == ObjectHash.Of(text));
        bool isNew = keyring.Counter > known.Counter || last == known.LastChange;
        if (!isLast || !isNew)
        {
            throw new VaultException(VaultFailure.Untrustworthy, "do not trust the vault: it shows an old state of your former account");
        }

        string next = ChangeDraft.Seal(keyring with { Counter = keyring.Counter + 1, FormerSigning = null }, session.Key);
        var change = new VaultChange
        {
            Account = session.Account,
            Counter = keyring.Counter + 1,
            Previous = last,
            Keyring = ObjectHash.Of(next),
            ForgetKeyrings = older.Keyrings.Count > 1,
        };
        return new SignedChange(change.Sign(keyring.Signing), [next]) { KeepsPause = true };
    }

    private static string? KeyringOf(OlderAccount older, byte[] key) =>
        older.Keyrings.Select(keyring => keyring.ToStringUtf8()).FirstOrDefault(keyring => Keyring.IsUnder(keyring, key));
}
