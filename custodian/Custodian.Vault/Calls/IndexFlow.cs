using Custodian.Server.Limits;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles GetIndex and PutIndex (docs/spec/folders.md, section 4). One transaction compares the stored index and replaces it. After a
/// crash, the former index is there or the new one, and the same call succeeds if it is repeated.
/// </summary>
/// <remarks>
/// An index can have megabytes, and a slow device keeps them in the vault's memory. So a call that moves one needs a place.
/// </remarks>
internal sealed class IndexFlow(
    VaultProfile profile,
    VaultStore store,
    RollbackGate database,
    PassAccess passes,
    CallRates rates,
    CallLimits limits,
    TimeProvider time
)
{
    private const int CallsAtOnce = 64;

    /// <summary>How many indexes one caller can send and receive at once.</summary>
    private const int CallsOfCaller = 4;

    /// <summary>
    /// An index can grow by so many bytes on a disk that is nearly full. The way to delete something leads through the trash.
    /// </summary>
    private const int GrowthWithoutReserve = 8 << 10;

    private readonly WaitingCalls _calls = new(CallsAtOnce, CallsOfCaller, limits);

    internal async Task<Outcome<Sent>> GetAsync(GetIndexRequest wire, Caller caller, CallScope scope, AnswerStream<GetIndexResponse> answer)
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        if (wire.Known.Length is not (0 or ObjectHash.Size))
        {
            throw RefusedException.Invalid("known", $"empty, or {ObjectHash.Size} bytes");
        }

        var holder = scope.Holder as PassHolder;
        if (holder is not null)
        {
            await passes.NoteOpenAsync(holder, scope);
        }

        GetIndexResponse head = await store.Database.ReadAsync(sql => Read(sql, row, holder, withIndex: false), scope.Waiting);
        if (head.Sha256.IsEmpty || head.Sha256 == wire.Known)
        {
            await answer.SendAsync(head, answer.Gone);
            return Sent.All;
        }

        var watched = new WatchedAnswer<GetIndexResponse>(answer, time);
        return await _calls.RunAsync(scope, SendAsync, watched.Gone, () => watched.GoesOn);

        async Task<Sent> SendAsync(CancellationToken end)
        {
            await watched.SendAsync(await store.Database.ReadAsync(sql => Read(sql, row, holder, withIndex: true), scope.Waiting), end);
            return Sent.All;
        }
    }

    /// <summary>Keeps the call's place once the account's key has signed the update, as a Change does.</summary>
    internal Task<Outcome<PutIndexResponse>> PutAsync(RequestStream<PutIndexRequest> request, Caller caller, CallScope scope)
    {
        bool isSigned = false;
        return _calls.RunAsync(scope, ReceiveAsync, scope.Waiting, goesOn: () => Volatile.Read(ref isSigned));

        async Task<Outcome<PutIndexResponse>> ReceiveAsync(CancellationToken end)
        {
            database.Require();
            PutIndexRequest wire = await request.ReadSingleAsync(end);
            VaultAccount account = profile.AccountOf(caller, wire.VaultId);
            AccountHead owner = await store.Database.ReadAsync(sql => FindOwner(sql, store.Rows.Of(account)), end);
            IndexUpdate update = Check(wire, account, owner);
            Volatile.Write(ref isSigned, true);
            byte[] index = wire.Index.ToByteArray();
            return await store.Database.WriteAsync(sql => Replace(sql, owner, update, index, caller), WriteTurn.IfRoom, end);
        }
    }

    private static GetIndexResponse Read(Sql sql, byte[] row, PassHolder? holder, bool withIndex)
    {
        long account = (holder is null ? AccountTable.Find(sql, row) : PassAccess.AccountOf(sql, holder)).LiveId;
        return new GetIndexResponse
        {
            Sha256 = UnsafeByteOperations.UnsafeWrap(IndexTable.FindHead(sql, account)?.Hash.ToArray() ?? []),
            Index = withIndex ? UnsafeByteOperations.UnsafeWrap(IndexTable.Read(sql, account)) : ByteString.Empty,
        };
    }

    private static AccountHead FindOwner(Sql sql, byte[] row)
    {
        AccountHead head = AccountTable.Find(sql, row);
        return head.Keys.Length == 0 ? throw new RefusedException(RefusalReason.RecordNotFound) : head;
    }

    private static IndexUpdate Check(PutIndexRequest wire, VaultAccount account, AccountHead owner)
    {
        var update = IndexUpdate.Verify(wire.Update, account, owner.Signing!);
        if (wire.Index.Length > IndexUpdate.MaxIndexBytes)
        {
            throw new RefusedException(RefusalReason.TooLarge);
        }

        return !wire.Index.IsEmpty && ObjectHash.Of(wire.Index.Span) == update.Index
            ? update
            : throw RefusedException.Invalid("index", "the JWE whose hash is in the update");
    }

    /// <summary>A repeated call is still a write. Its commit waits until a standby has the index.</summary>
    /// <param name="owner">The account as it was when its key verified the update.</param>
    private Written<PutIndexResponse> Replace(Sql sql, AccountHead owner, IndexUpdate update, byte[] index, Caller caller)
    {
        database.Require();

        // The account may have got other keys since the signature was checked, or another account may have taken its place.
        AccountHead head = AccountTable.Find(sql, owner.Row);
        if (!head.Keys.AsSpan().SequenceEqual(owner.Keys))
        {
            throw new RefusedException(RefusalReason.Changed);
        }

        IndexHead? stored = IndexTable.FindHead(sql, head.Id);
        if (stored?.Hash == update.Index)
        {
            return new(new PutIndexResponse(), WriteEffect.None);
        }

        if (stored?.Hash != update.Previous)
        {
            throw new RefusedException(RefusalReason.Changed);
        }

        TakeRoom(CallRates.KeyOf(caller), index.Length, stored?.Length ?? 0);
        IndexTable.Write(sql, head.Id, update.Index, index);
        return new(new PutIndexResponse());
    }

    private void TakeRoom(UInt128 user, int length, long formerLength)
    {
        if (length > formerLength + GrowthWithoutReserve)
        {
            store.Contents.RequireReserve(profile.Quotas.ReserveBytes);
        }
        else
        {
            store.Contents.Spare.ReleaseIfNeeded();
        }

        if (rates.ByWrites(user) is { } often)
        {
            throw new RefusedException(often);
        }

        rates.CountWrites(user, (int)(length / ChangeFlow.BytesOfAWrite));
    }
}
