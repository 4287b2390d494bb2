using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>A record, the root that it holds, and its owner key.</summary>
internal sealed record OwnedRoot(SetId Set, RecordId Record, SecretBytes Root, SecretBytes OwnerKey);

/// <summary>
/// The owner key of the custodians' record, kept in the vault for the day when the secret is forgotten (new-key.md section 7).
/// </summary>
internal static class OwnerKeySlot
{
    /// <summary>
    /// Stores a recovered record's owner key in the vault, if the recovered key is the vault's only root and the nodes hold no other
    /// record. If that fails, the next recovery calls it again.
    /// </summary>
    /// <param name="session">The session of the account.</param>
    /// <param name="recovered">The recovery of the root.</param>
    /// <param name="isAlone">Whether the caller has destroyed all other records since the recovery.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>Whether the vault has the owner key now. False also if another device changed the vault first.</returns>
    internal static async Task<bool> StoreAsync(VaultSession session, RecoverResult recovered, bool isAlone, CancellationToken cancellation)
    {
        SettlementReport settlement = await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        bool isOnlyRecord = isAlone || settlement.Leftovers.IsEmpty;
        if (!isOnlyRecord)
        {
            return false;
        }

        OwnedRoot owned = new(recovered.Header.SetId, recovered.Record.Id, recovered.PrivateKey, recovered.OwnerKey);
        return await StoreAsync(session, owned, cancellation).ConfigureAwait(false);
    }

    /// <summary>See <see cref="UserServers.KeepOwnerKeyAsync"/>.</summary>
    internal static async Task<bool> StoreAsync(UserServers servers, OwnedRoot owned, CancellationToken cancellation)
    {
        // The record must still be the user's only record. Otherwise this call could overwrite the owner key of a newer record, which
        // another device has stored.
        AccountDescription account = await servers.Custodians!.DescribeAsync(servers.Progress, cancellation).ConfigureAwait(false);
        if (account.Record?.Id != owned.Record || !account.Leftovers.IsEmpty)
        {
            return false;
        }

        using VaultSession? session = (
            await ShownKeyrings.OpenAsync(servers.Vault!, owned.Root, cancellation).ConfigureAwait(false)
        ).Session;
        return session is not null && await StoreAsync(session, owned, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// The owner key of the present record, for the caller to dispose; null if the vault has none, or another record is held.
    /// </summary>
    /// <exception cref="CustodyException">A node does not answer.</exception>
    internal static async Task<SecretBytes?> FindAsync(UserServers servers, SecretBytes root, CancellationToken cancellation)
    {
        Header? record = await FindRecordAsync(servers, cancellation).ConfigureAwait(false);
        using VaultSession? session = (await ShownKeyrings.OpenAsync(servers.Vault!, root, cancellation).ConfigureAwait(false)).Session;
        return session is null || record is null
            ? null
            : await ReadAsync(session, record.SetId, record.RecordId, root, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Finds the user's present record, for a change with its owner key. Returns null if there is no record, or if a second record could be
    /// held: the change would destroy that record too.
    /// </summary>
    /// <exception cref="CustodyException">Too few nodes answer for a change.</exception>
    internal static async Task<Header?> FindRecordAsync(UserServers servers, CancellationToken cancellation)
    {
        CustodianSet set = servers.Custodians!.Custodians;
        AccountDescription account = await servers.Custodians.DescribeAsync(servers.Progress, cancellation).ConfigureAwait(false);
        int answered = set.Participants.Count(node => account.Nodes[node.Id].Condition == NodeCondition.Answered);
        int needed = servers.Custodians.IsOfAccount ? servers.Custodians.NodesNeeded : set.Participants.Length;
        if (account.Outdated is { } outdated)
        {
            throw outdated;
        }

        if (answered < needed)
        {
            throw account.Absence as TokenRejectedException ?? (CustodyException)new TooFewNodesException(needed, answered, account.Nodes);
        }

        return account.Leftovers.IsEmpty ? account.Header : null;
    }

    /// <summary>See <see cref="UserServers.ChangeForgottenSecretAsync"/>.</summary>
    internal static async Task<RecoverResult?> ChangeSecretAsync(
        UserServers servers,
        SecretBytes root,
        ReadOnlyMemory<char> secret,
        EnrollOptions options,
        CancellationToken cancellation
    )
    {
        CustodianClient custodians = servers.Custodians!;
        using SecretBytes ownerKey = await FindAsync(servers, root, cancellation).ConfigureAwait(false)
            ?? throw new OwnerKeyRejectedException(CustodyException.NoNodes);
        using EnrollResult made = await custodians
            .ReplaceAsync(ownerKey, root.Span, secret.Span, options with { IsSameKey = true }, servers.Progress, cancellation)
            .ConfigureAwait(false);
        RecoverResult? recovered = null;
        try
        {
            using RecoverySession recovery = await custodians.PrepareRecoveryAsync(servers.Progress, cancellation).ConfigureAwait(false);
            recovery.OnlyRecord = made.Record.Id;
            recovered = await recovery.RecoverAsync(secret.Span, cancellation).ConfigureAwait(false);
            using VaultSession? session = (await ShownKeyrings.OpenAsync(servers.Vault!, root, cancellation).ConfigureAwait(false)).Session;
            if (session is not null)
            {
                await StoreAsync(session, recovered, isAlone: false, cancellation).ConfigureAwait(false);
            }
        }
        catch (Exception failure) when (failure is CustodyException or VaultException or OperationCanceledException)
        {
            // The failure is ignored, because the secret has already changed. The next recovery finishes the change, and stores the owner
            // key.
        }

        return recovered;
    }

    private static async Task<bool> StoreAsync(VaultSession session, OwnedRoot owned, CancellationToken cancellation)
    {
        if (VaultRoots.MadeFor(owned.Root.Span) != RootHolder.Custodians)
        {
            return false;
        }

        bool isStored = false;
        await session.InTurnAsync(StoreInTurnAsync, cancellation).ConfigureAwait(false);
        return isStored;

        // The slot names the last Change, so the vault refuses it if the session is out of date. Only then is the account read again.
        async Task StoreInTurnAsync()
        {
            isStored = await TryPutAsync(session, owned, cancellation).ConfigureAwait(false);
            if (!isStored)
            {
                await session.ReadNewestAsync(cancellation).ConfigureAwait(false);
                isStored = await TryPutAsync(session, owned, cancellation).ConfigureAwait(false);
            }
        }
    }

    private static async Task<bool> TryPutAsync(VaultSession session, OwnedRoot owned, CancellationToken cancellation)
    {
        try
        {
            return await PutAsync(session, owned, cancellation).ConfigureAwait(false);
        }
        catch (VaultException refused)
            when (refused.Reason is RefusalReason.Changed or RefusalReason.BadSignature or RefusalReason.RecordNotFound)
        {
            return false;
        }
    }

    private static async Task<bool> PutAsync(VaultSession session, OwnedRoot owned, CancellationToken cancellation)
    {
        (SetId set, RecordId record, SecretBytes root, SecretBytes ownerKey) = owned;
        if (session.IsReadOnly || session.State.Index.LastChange is not { } change || !IsRootOf(session, root))
        {
            return false;
        }

        using SecretBytes? stored = await ReadAsync(session, set, record, root, cancellation).ConfigureAwait(false);
        if (stored?.FixedTimeEquals(ownerKey) != true)
        {
            using Keyring keyring = session.OpenKeyring();
            string slot = OwnerSlot.Seal(session.Account, change, set, record, root.Span, ownerKey.Span).Sign(keyring.Signing);
            await session.Calls.PutSlotAsync(slot, cancellation).ConfigureAwait(false);
        }

        return true;
    }

    private static bool IsRootOf(VaultSession session, SecretBytes root)
    {
        byte[] key = Keyring.DeriveKey(root.Span, session.Account.Vault);
        bool isSame = CryptographicOperations.FixedTimeEquals(key, session.Key);
        CryptographicOperations.ZeroMemory(key);
        return isSame;
    }

    /// <summary>The owner key that is stored in the vault; null if there is none for this record under this root.</summary>
    private static async Task<SecretBytes?> ReadAsync(
        VaultSession session,
        SetId set,
        RecordId record,
        SecretBytes root,
        CancellationToken cancellation
    )
    {
        byte[]? key = null;
        try
        {
            string jws = (await session.Calls.GetSlotsAsync(cancellation).ConfigureAwait(false)).OwnerKey;
            using Keyring keyring = session.OpenKeyring();
            OwnerSlot? slot = jws.Length == 0 ? null : OwnerSlot.Verify(jws, session.Account, keyring.Signing.Public);
            key = slot is not null && slot.Set == set && slot.Record == record ? slot.Open(root.Span) : null;
            return key is null ? null : new SecretBytes(key);
        }
        catch (VaultFormatException)
        {
            return null;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }
}
