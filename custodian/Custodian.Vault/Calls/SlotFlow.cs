using Custodian.Server.Limits;
using Custodian.Server.Notices;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles PutSlot, GetSlots and RemoveSlot. One transaction writes the row and its entry in the log. After a crash, both are
/// there or neither, and the same call succeeds if it is repeated.
/// </summary>
/// <remarks>A call that changes nothing is still a write. Its commit waits until a standby has what the answer relies on.</remarks>
internal sealed class SlotFlow(
    VaultProfile profile,
    VaultStore store,
    LongReadLimit reads,
    RollbackGate database,
    FailoverGuard failover,
    CallRates rates,
    TimeProvider time
)
{
    internal async Task<Outcome<PutSlotResponse>> PutAsync(PutSlotRequest wire, Caller caller, CallScope scope)
    {
        VaultAccount account = profile.AccountOf(caller, wire.VaultId);
        AccountHead owner = await FindAsync(account, scope.Waiting);
        var slot = Slot.Verify(wire.Slot, account, owner.Signing!);
        await WriteAsync(owner, new SignedCall(slot.Id, wire.Slot, scope) { New = slot }, (head, known) => SlotRule.Put(head, known, slot));
        return new PutSlotResponse();
    }

    internal async Task<Outcome<RemoveSlotResponse>> RemoveAsync(RemoveSlotRequest wire, Caller caller, CallScope scope)
    {
        VaultAccount account = profile.AccountOf(caller, wire.VaultId);
        AccountHead owner = await FindAsync(account, scope.Waiting);
        ObjectHash id = SlotRemoval.Verify(wire.Removal, account, owner.Signing!).Slot;
        await WriteAsync(owner, new SignedCall(id, wire.Removal, scope), (head, known) => SlotRule.Remove(head, known, id));
        return new RemoveSlotResponse();
    }

    /// <summary>A database that is older than it was may have slots that were removed since. So it gives none.</summary>
    internal async Task<Outcome<GetSlotsResponse>> GetAsync(GetSlotsRequest wire, Caller caller, CallScope scope)
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        database.Require();
        (GetSlotsResponse slots, UnreplicatedEntry? newest) = await reads.ReadAsync(caller, sql => Read(sql, row), scope.Waiting);
        await failover.SecureAsync(newest, scope.Waiting);
        database.Require();
        return slots;
    }

    private (GetSlotsResponse, UnreplicatedEntry?) Read(Sql sql, byte[] row)
    {
        AccountHead head = AccountTable.Find(sql, row);
        ILookup<SlotKind, string> present = SlotTable.Read(sql, head.LiveId);

        // Released clients refuse a list that has another kind than passkeys.
        var response = new GetSlotsResponse
        {
            Slots = { present[SlotKind.Passkey] },
            Older = { AccountTable.ReadOlder(sql, head, NowMs()).SelectMany(older => SlotTable.Read(sql, older.Id)[SlotKind.Passkey]) },
            OwnerKey = present[SlotKind.OwnerKey].LastOrDefault(""),
            Passes = { present[SlotKind.Pass] },
        };
        return (response, failover.Note(sql, row));
    }

    private async Task<AccountHead> FindAsync(VaultAccount account, CancellationToken waiting)
    {
        database.Require();
        byte[] row = store.Rows.Of(account);
        AccountHead head = await store.Database.ReadAsync(sql => AccountTable.Find(sql, row), waiting);
        return head.Keys.Length == 0 ? throw new RefusedException(RefusalReason.RecordNotFound) : head;
    }

    /// <param name="owner">The account as it was when its key verified the call.</param>
    private Task<bool> WriteAsync(AccountHead owner, SignedCall call, Func<AccountHead, List<KnownSlot>, SlotStep> decide) =>
        store.Database.WriteAsync(
            sql =>
            {
                AccountHead head = FindAgain(sql, owner);
                List<KnownSlot> known = SlotTable.ReadKnown(sql, head.Id);
                SlotStep step = decide(head, known);
                if (step == SlotStep.Nothing)
                {
                    // Anybody with the login can send a stored slot again. That must not use up the owner's writes.
                    return new Written<bool>(true, WriteEffect.None);
                }

                Take(sql, head, step, call, known);
                return new Written<bool>(true);
            },
            WriteTurn.IfRoom,
            call.Scope.Waiting
        );

    private AccountHead FindAgain(Sql sql, AccountHead owner)
    {
        database.Require();

        // The account may have got other keys since the signature was checked, or another account may have taken its place.
        AccountHead head = AccountTable.Find(sql, owner.Row);
        return head.Keys.AsSpan().SequenceEqual(owner.Keys) ? head : throw new RefusedException(RefusalReason.Changed);
    }

    private void Take(Sql sql, AccountHead head, SlotStep step, SignedCall call, List<KnownSlot> known)
    {
        if (rates.ByWrites(CallRates.KeyOf(call.Scope.Caller)) is { } often)
        {
            throw new RefusedException(often);
        }

        if (step == SlotStep.Remember)
        {
            SlotTable.AddRemoved(sql, head, call.Slot);
            return;
        }

        if (step == SlotStep.Add)
        {
            store.Contents.RequireReserve(profile.Quotas.ReserveBytes);
            foreach (KnownSlot former in SlotRule.ReplacedBy(call.Kind, known))
            {
                SlotTable.Remove(sql, head, former.Id);
            }

            SlotTable.Add(sql, head, call.New!, call.Jws);
            if (!SlotRule.IsSingle(call.Kind))
            {
                NoticeKind added = call.Kind == SlotKind.Pass ? NoticeKind.VaultPassAdded : NoticeKind.VaultPasskeyAdded;
                new VaultNotices(sql, store, NowMs()).Tell(head, added);
            }
        }
        else
        {
            store.Contents.Spare.ReleaseIfNeeded();
            SlotTable.Remove(sql, head, call.Slot);
        }

        if (!SlotRule.IsSingle(known.Find(each => each.Id == call.Slot)?.Kind ?? call.Kind))
        {
            // Released clients refuse a history with an event that they do not know.
            var about = new LoggedEvent(VaultEvent.KeyringChanged, ObjectHash.Of(call.Jws));
            new VaultLogWriter(sql, store.Vault, NowMs()).Append(head.Row, about, call.Scope.Login);
        }
    }

    private long NowMs() => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>A slot or a removal whose signature was checked.</summary>
    /// <param name="Slot">The slot's id.</param>
    private sealed record SignedCall(ObjectHash Slot, string Jws, CallScope Scope)
    {
        /// <summary>The slot to store; null for a removal.</summary>
        internal Slot? New { get; init; }

        /// <summary>The kind of a new slot. A removal names none.</summary>
        internal SlotKind Kind => New?.Kind ?? SlotKind.Passkey;
    }
}
