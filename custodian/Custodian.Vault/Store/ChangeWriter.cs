namespace Custodian.Vault.Service.Store;

/// <summary>A Change that can be applied to an account.</summary>
/// <param name="Accepted">The Change, as <see cref="ChangeRule"/> accepted it.</param>
/// <param name="Signed">The JWS as received.</param>
/// <param name="Head">The account that it was accepted for.</param>
/// <param name="Begins">Whether it is signed by the key that it brings, and so begins an account.</param>
/// <param name="Brought">The objects that came with it.</param>
internal sealed record ReadyChange(AcceptedChange Accepted, byte[] Signed, AccountHead Head, bool Begins, ReceivedChangeObjects Brought)
{
    internal VaultChange Change => Accepted.Change;

    /// <summary>Whether the account's grants stay paused, if they are paused.</summary>
    internal bool KeepsPause { get; init; }
}

/// <summary>Applies one Change inside the writer's transaction. If it throws, the whole Change is undone.</summary>
/// <remarks>
/// It takes the items page by page (<see cref="Paging"/>). So it neither waits for the database at each item, nor leaves the transaction
/// idle for long. <see cref="ChangeLength"/> has checked that the Change names each object once, so no entry reads what another one wrote.
/// </remarks>
/// <param name="quotas">How much an account may have.</param>
/// <param name="login">The access token's digest.</param>
internal sealed class ChangeWriter(
    Sql sql,
    VaultStore store,
    GrantEventWriter events,
    Quotas quotas,
    ReadOnlyMemory<byte> login,
    long nowMs
)
{
    /// <summary>A row and its entry in the log change at least one page of the database.</summary>
    private const long ItemBytes = 4096;

    private readonly VaultLogWriter _log = new(sql, store.Vault, nowMs);
    private bool _adds;

    /// <summary>About how many bytes it has written to the database until now, also if it fails in the end.</summary>
    internal long Written { get; private set; }

    /// <summary>Applies the Change, unless the account has changed since it was accepted.</summary>
    /// <exception cref="RefusedException">The account has changed or is suspended, an upload is gone, or the quota is reached.</exception>
    /// <exception cref="IOException">It adds something, and the disk has less free space than the reserve.</exception>
    internal void Apply(ReadyChange ready)
    {
        // The call may have begun before the suspension.
        SuspensionColumn.Refuse(sql, ready.Head.Row);
        AccountHead present = AccountTable.Find(sql, ready.Head.Row);
        if (ChangeTable.HasApplied(sql, present, ready.Change.Counter, ready.Signed))
        {
            // The same call arrived twice at once, and the other one has applied the Change.
            return;
        }

        AccountHead head = AccountTable.FindFor(sql, present, ready.Change.Previous, nowMs);
        if (
            (head.Id, head.Counter, head.ResetMs) != (ready.Head.Id, ready.Head.Counter, ready.Head.ResetMs)
            || head.Newest != ready.Head.Newest
        )
        {
            throw new RefusedException(RefusalReason.Changed);
        }

        // A new account would have the same key as the deleted one, and lose its rows with those that are still to be deleted.
        if (AccountRemoval.IsGoingOn(sql, head.Id))
        {
            throw new RefusedException(RefusalReason.Changed);
        }

        bool staysPaused = ready.KeepsPause && AccountTable.TryKeepPause(sql, head.Id, ready.Change.Counter);
        if (staysPaused && !ready.Change.Grant.IsEmpty)
        {
            // The device has not seen the pause, and would report a share that nobody can read.
            throw new RefusedException(RefusalReason.Changed);
        }

        head = AccountTable.Write(sql, Follow(EndReset(head, ready), ready));
        new VaultNotices(sql, store, nowMs).Note(ready);
        foreach (StoredUpload upload in ready.Brought.Uploads)
        {
            UploadTable.Forget(sql, upload);
        }

        if (EndsTabs(ready))
        {
            TabHalfTable.DeleteOf(sql, head.Row);
        }

        if (ready.Change.DeleteAccount)
        {
            AccountTable.Remove(sql, head);
            Log(head, new LoggedEvent(VaultEvent.Deleted, ready.Accepted.Hash));
            return;
        }

        ChangeTable.Add(sql, head.Id, ready.Change.Counter, ready.Signed);
        WriteKeyrings(head, ready);
        if (SlotRule.AreEndedBy(ready.Accepted, ready.Head))
        {
            SlotTable.DeleteAll(sql, head.Id, keepsHybridKey: !SlotRule.ReplacesSigning(ready.Accepted, ready.Head));
        }

        WriteItems(head, ready);
        CheckQuota(head);
    }

    /// <summary>Whether the root that a tab has kept may no longer be the account's.</summary>
    private static bool EndsTabs(ReadyChange ready) =>
        ready.Begins
        || ready.Head.IsReplaced
        || ready.Change is { DeleteAccount: true } or { FormerKeyring: not null }
        || SlotRule.AreEndedBy(ready.Accepted, ready.Head);

    private static AccountHead Follow(AccountHead head, ReadyChange ready)
    {
        AccountHead next = head with { Counter = ready.Change.Counter, Newest = ready.Accepted.Hash };
        return ready.Change.DeleteAccount ? next with { Keys = [] }
            : ready.Change.Keys is { } keys ? next with { Keys = ready.Brought.Resolve(keys, head.Keys), KeysChange = ready.Change.Counter }
            : next;
    }

    /// <summary>
    /// Any Change ends a reset. A Change signed by the old key brings back an account that was set aside, even if another account has begun
    /// since. A Change signed by a new key begins another account.
    /// </summary>
    private AccountHead EndReset(AccountHead head, ReadyChange ready)
    {
        if (head.ResetMs == 0)
        {
            return head;
        }

        bool isAside = head.IsAside(nowMs);
        if (ready.Begins)
        {
            if (!isAside)
            {
                // The clock was set back since the Change was accepted. Its key must not take over the account that is there.
                throw new RefusedException(RefusalReason.Changed);
            }

            Replace(head, ready.Accepted.Hash);
            return head with { Id = 0, Keys = [], ResetMs = 0 };
        }

        if (head.IsReplaced)
        {
            Replace(AccountTable.Find(sql, head.Row) with { ResetMs = nowMs }, ready.Accepted.Hash);
        }

        events.TellBack(head, nowMs);
        Log(head, new LoggedEvent(isAside ? VaultEvent.Restored : VaultEvent.ResetCancelled, ready.Accepted.Hash));
        return head with { ResetMs = 0 };
    }

    /// <summary>
    /// Moves an account out of the way of another one of the same person. For a year, the moved account's key can bring it back.
    /// </summary>
    private void Replace(AccountHead head, ObjectHash by)
    {
        AccountTable.Write(sql, head with { Row = [.. head.Row, .. by.ToArray()] });
        events.TellAside(head, head.ResetMs);
        Log(head, new LoggedEvent(VaultEvent.SetAside, by));
    }

    private void WriteKeyrings(AccountHead head, ReadyChange ready)
    {
        VaultChange change = ready.Change;
        byte[] keyring = Resolve(change.Keyring, isFormer: false);
        byte[]? former = change.FormerKeyring is { } hash ? Resolve(hash, isFormer: true) : null;
        KeyringTable.Write(sql, head.Id, change.Counter, keyring, former, change.ForgetKeyrings);
        if (ready.Brought.Confirmations is { Length: > 0 } confirmations)
        {
            ConfirmationTable.Write(sql, head.Id, confirmations);
            Written += confirmations.Length;
        }

        byte[] Resolve(ObjectHash named, bool isFormer) =>
            ready.Brought.Find(named) ?? ready.Brought.Resolve(named, KeyringTable.Newest(sql, head.Id, isFormer));
    }

    private void WriteItems(AccountHead head, ReadyChange ready)
    {
        VaultChange change = ready.Change;
        if (change.Keys is not null)
        {
            Log(head, new LoggedEvent(VaultEvent.KeysChanged, ready.Accepted.Hash));
        }
        else if (change.Put.IsEmpty && change.Remove.IsEmpty && change.Grant.IsEmpty && change.Withdraw.IsEmpty)
        {
            Log(head, new LoggedEvent(VaultEvent.KeyringChanged, ready.Accepted.Hash));
        }

        foreach (PutItem[] page in change.Put.Chunk(Paging.Size))
        {
            Put(head, ready, page);
        }

        WriteGrants(head, ready);
        foreach (RemoveItem item in change.Remove.Announced(item => VersionTable.Expect(sql, head.Id, item.Attribute, item.Version)))
        {
            VersionTable.Delete(sql, VersionTable.Find(sql, head.Id, item.Attribute, item.Version)!);
            Log(head, About(VaultEvent.Removed, ready.Accepted.Hash, item.Attribute, item.Version));
        }
    }

    private void Put(AccountHead head, ReadyChange ready, PutItem[] page)
    {
        Array.ForEach(page, item => VersionTable.Expect(sql, head.Id, item.Attribute, item.Version));
        StoredVersion?[] found = Array.ConvertAll(page, item => VersionTable.Find(sql, head.Id, item.Attribute, item.Version));
        Dictionary<ObjectHash, StoredUpload?> uploads = page.Where((_, i) => found[i] is null)
            .Select(item => item.Content)
            .Distinct()
            .Announced(content => UploadTable.Expect(sql, head.Row, content))
            .ToDictionary(content => content, content => UploadTable.Find(sql, head.Row, content));
        foreach ((PutItem item, StoredVersion? stored) in page.Zip(found))
        {
            if (stored is not null)
            {
                PutAgain(ready, item, stored);
            }
            else
            {
                uploads.Remove(item.Content, out StoredUpload? upload);
                AddVersion(head, ready, item, upload);
            }

            Log(head, About(VaultEvent.Put, item.Manifest, item.Attribute, item.Version));
        }
    }

    private void PutAgain(ReadyChange ready, PutItem item, StoredVersion stored)
    {
        StoredVersion replaced = stored with
        {
            Manifest = ready.Brought.Resolve(item.Manifest, stored.Manifest),
            Card = ready.Brought.Resolve(item.Card, stored.Card),
            Key = ready.Brought.Resolve(item.Key, stored.Key),
        };

        // After a theft, every key can be wrapped again whatever the quota says. Nothing else needs to grow then.
        _adds |=
            replaced.Bytes - replaced.Key.Length > stored.Bytes - stored.Key.Length
            || (ready.Change.Keys is null && replaced.Bytes > stored.Bytes);
        VersionTable.Update(sql, ready.Change.Counter, replaced);
        Written += replaced.ObjectBytes;
    }

    private void AddVersion(AccountHead head, ReadyChange ready, PutItem item, StoredUpload? upload)
    {
        if (upload is not { IsWhole: true })
        {
            throw RefusedException.Invalid("change.put.content", $"{item.Content}, a complete upload that no other version uses");
        }

        _adds = true;
        UploadTable.Delete(sql, upload);
        var row = new StoredVersion(
            Id: 0,
            upload.Size,
            item.Content,
            upload.File,
            ready.Brought.Resolve(item.Manifest),
            ready.Brought.Resolve(item.Card),
            ready.Brought.Resolve(item.Key)
        );
        VersionTable.Insert(sql, head.Id, item.Attribute, item.Version, ready.Change.Counter, row);
        Written += row.ObjectBytes;
    }

    private void WriteGrants(AccountHead head, ReadyChange ready)
    {
        var grants = new GrantWriter(sql, store.Rows, events, head, about => Log(head, about), nowMs);
        foreach ((GrantItem Item, Grant Grant)[] page in ready.Change.Grant.Zip(ready.Accepted.Grants).Chunk(Paging.Size))
        {
            grants.RequireNew(page.Select(given => given.Item));
            foreach ((GrantItem item, Grant grant) in page)
            {
                long bytes = grants.Add(item, grant, ready.Brought);
                (_adds, Written) = (true, Written + bytes);
            }
        }

        grants.CheckReaders(ready.Accepted.Grants);
        grants.Withdraw(ready.Change.Withdraw, ready.Brought);
    }

    /// <summary>
    /// Quota and reserve bind only what adds to the account: deleting, withdrawing and new keys are always possible.
    /// </summary>
    private void CheckQuota(AccountHead head)
    {
        if (!_adds)
        {
            return;
        }

        if (AccountUsage.Exceeds(sql, head, quotas))
        {
            throw new RefusedException(RefusalReason.QuotaExceeded);
        }

        // The objects of Changes could fill the disk as well as uploads do.
        store.Contents.RequireReserve(quotas.ReserveBytes);
    }

    private static LoggedEvent About(VaultEvent kind, ObjectHash signed, AttributeId itemId, uint version) =>
        new(kind, signed) { Attribute = itemId, Version = version };

    private long Log(AccountHead head, LoggedEvent about)
    {
        Written += ItemBytes;
        return _log.Append(head.Row, about, login);
    }
}
