using System.Text;
using Custodian.Server.Limits;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles Change, the only call that changes an account. <see cref="ChangeRule"/> checks the Change before the transaction, because
/// checking signatures takes long. The transaction begins by checking that the account is still the same. After a crash before the commit,
/// nothing of the Change is stored. After a crash later than that, all of it is stored, and the same call succeeds if it is repeated.
/// </summary>
internal sealed class ChangeFlow(
    VaultProfile profile,
    VaultStore store,
    LongReadLimit reads,
    RollbackGate database,
    ActiveUploads active,
    AccountRemoval accounts,
    FileRemoval removal,
    CallRates rates,
    CallLimits limits,
    TimeProvider time
)
{
    /// <summary>The longest request, in bytes. The Change after a theft is the longest one, because it names every item.</summary>
    internal const int MaxRequestBytes = 8 << 20;

    /// <summary>How many Changes one caller can make at once.</summary>
    private const int CallsOfCaller = 4;

    /// <summary>
    /// The most that a Change can bring in uploads. They are read before its signature can be checked, so without a limit a stolen token
    /// would be enough to take the vault's memory. After a theft, the Change of the largest account brings 8 MB.
    /// </summary>
    private const long MaxUploadedBytes = 16 << 20;

    /// <summary>
    /// A Change counts as one more write for each so many bytes that it writes to the database. Otherwise, one account could keep the only
    /// writer busy with few, but long Changes.
    /// </summary>
    internal const long BytesOfAWrite = 1 << 20;

    private const int CallsAtOnce = 32;

    private readonly WaitingCalls _calls = new(CallsAtOnce, CallsOfCaller, limits);

    /// <summary>
    /// Keeps the call's place once the account's key has signed the Change. Until then, a newer call can take the place. So Changes that a
    /// thief makes up keep none of the owner's out.
    /// </summary>
    internal Task<Outcome<ChangeResponse>> ExecuteAsync(RequestStream<ChangeRequest> request, Caller caller, CallScope scope)
    {
        bool isAccepted = false;
        return _calls.RunAsync(
            scope,
            end => ChangeAsync(request, caller, scope, () => Volatile.Write(ref isAccepted, true), end),
            scope.Waiting,
            goesOn: () => Volatile.Read(ref isAccepted)
        );
    }

    private async Task<Outcome<ChangeResponse>> ChangeAsync(
        RequestStream<ChangeRequest> request,
        Caller caller,
        CallScope scope,
        Action keepPlace,
        CancellationToken end
    )
    {
        database.Require();
        ChangeRequest wire = await request.ReadSingleAsync(end);
        VaultAccount account = profile.AccountOf(caller, wire.VaultId);
        var claimed = VaultChange.ReadUnverified(wire.Change);
        ChangeLength.Check(wire.Change, claimed);
        byte[] row = store.Rows.Of(account);

        // Usually there is nothing to do. After a crash or on a full disk, a deletion may have left something.
        await accounts.TryRunAsync(row, end);
        ReceivedChangeObjects brought = await GatherAsync(wire, claimed, row, end);
        if (await AcceptAsync(caller, wire.Change, claimed, account, brought, end) is { } ready)
        {
            keepPlace();
            if (ready.Change is { DeleteAccount: true } or { Remove.IsEmpty: false } or { Withdraw.IsEmpty: false })
            {
                store.Contents.Spare.ReleaseIfNeeded();
            }

            await store.WriteAsync((sql, events) => Apply(sql, events, ready with { KeepsPause = wire.KeepPause }, scope), end);
            if (ready.Change.DeleteAccount)
            {
                await accounts.TryRunAsync(row, CancellationToken.None);
            }

            await removal.RunAsync();
        }
        else
        {
            await store.Database.WriteAsync(sql => RequireApplied(sql, row, claimed, wire.Change), WriteTurn.IfRoom, end);
        }

        return new ChangeResponse { Counter = (ulong)claimed.Counter };
    }

    /// <summary>
    /// A read can show a Change that no standby has yet, and a failover can lose it. So only a write may answer that it is stored: its
    /// commit waits until a standby has everything before it.
    /// </summary>
    private static Written<bool> RequireApplied(Sql sql, byte[] row, VaultChange change, string signed) =>
        ChangeTable.HasApplied(sql, AccountTable.Find(sql, row), change.Counter, Encoding.UTF8.GetBytes(signed))
            ? new Written<bool>(true, WriteEffect.None)
            : throw new RefusedException(RefusalReason.Changed);

    /// <summary>Checks a Change against its account.</summary>
    /// <returns>Null if it was applied already.</returns>
    /// <exception cref="RefusedException">It does not follow the account's last Change, or its signature is wrong.</exception>
    private Task<ReadyChange?> AcceptAsync(
        Caller caller,
        string signed,
        VaultChange claimed,
        VaultAccount account,
        ReceivedChangeObjects brought,
        CancellationToken waiting
    ) =>
        reads.ReadAsync(
            caller,
            sql =>
            {
                AccountHead present = AccountTable.Find(sql, store.Rows.Of(account));
                byte[] bytes = Encoding.UTF8.GetBytes(signed);
                if (ChangeTable.HasApplied(sql, present, claimed.Counter, bytes))
                {
                    return null;
                }

                AccountHead head = AccountTable.FindFor(sql, present, claimed.Previous, NowMs());
                return Accept(sql, claimed, account, new PendingChange(signed, bytes, head, brought));
            },
            waiting
        );

    private ReadyChange Accept(Sql sql, VaultChange claimed, VaultAccount account, PendingChange pending)
    {
        AccountHead head = pending.Head;
        PublicJwk? present = head.Signing;
        try
        {
            return Check(head, present);
        }
        catch (VaultFormatException wrong)
            when (wrong.IsSignature && present is not null && head.MakesWay(NowMs()) && claimed.Keys is not null)
        {
            // The old key did not sign this Change, so it does not bring the old account back. Perhaps it begins a new account: then the
            // new account's key signed it, and it can use nothing that the old account has.
            return Check(head with { Id = 0 }, signing: null);
        }

        ReadyChange Check(AccountHead stored, PublicJwk? signing)
        {
            var contents = new StoredContents(sql, stored, signing, claimed, pending.Brought);
            AcceptedChange accepted = ChangeRule.Check(pending.Text, account, contents)
                ?? throw new RefusedException(RefusalReason.Changed);
            return new ReadyChange(accepted, pending.Signed, head, Begins: signing is null, pending.Brought);
        }
    }

    private bool Apply(Sql sql, GrantEventWriter events, ReadyChange ready, CallScope scope)
    {
        database.Require();
        UInt128 user = CallRates.KeyOf(scope.Caller);
        if (rates.ByWrites(user) is { } often)
        {
            throw new RefusedException(often);
        }

        var writer = new ChangeWriter(sql, store, events, profile.Quotas, scope.Login, NowMs());
        try
        {
            writer.Apply(ready);
        }
        finally
        {
            rates.CountWrites(user, (int)(writer.Written / BytesOfAWrite));
        }

        if (ready.Begins || ready.Change.ForgetKeyrings)
        {
            ForgetUnfinished(sql, ready.Head.Row);
        }

        return true;
    }

    /// <summary>
    /// Deletes the uploads that broke off before the root changed. Devices have encrypted under the former one what they need to go
    /// on.
    /// </summary>
    private void ForgetUnfinished(Sql sql, byte[] row)
    {
        foreach (StoredUpload upload in UploadTable.Read(sql, row).Where(each => !each.IsWhole && !active.Contains(each.File)))
        {
            UploadTable.Forget(sql, upload);
        }
    }

    /// <summary>Gathers the Change's objects: those in the request, and those that did not fit into it and were uploaded before.</summary>
    private async Task<ReceivedChangeObjects> GatherAsync(ChangeRequest wire, VaultChange claimed, byte[] row, CancellationToken waiting)
    {
        Dictionary<ObjectHash, byte[]> objects = [];
        foreach (ByteString bytes in wire.Objects)
        {
            objects[ObjectHash.Of(bytes.Span)] = bytes.ToByteArray();
        }

        List<StoredUpload> uploads = [];
        long room = MaxUploadedBytes;
        foreach ((ObjectHash hash, StoredUpload? upload) in await FindUploadsAsync(row, claimed.Objects.Except(objects.Keys), waiting))
        {
            if (upload is { IsWhole: true, Size: <= ReceivedChangeObjects.MaxBytes })
            {
                room -= upload.Size;
                if (room < 0)
                {
                    throw RefusedException.Invalid("objects", $"at most {MaxUploadedBytes} bytes in uploads");
                }

                objects[hash] = await ReadAsync(upload, waiting);
                uploads.Add(upload);
            }
        }

        var brought = new ReceivedChangeObjects(objects, uploads)
        {
            Confirmations = Encoding.UTF8.GetBytes(wire.Confirmations),
            Answers = OwnAnswers.Read(wire.Answers, claimed),
        };
        brought.CheckSizes(claimed, MaxRequestBytes + MaxUploadedBytes);
        return brought;
    }

    /// <summary>Each page is a short read of its own. A Change can name thousands of objects that are stored already.</summary>
    private async Task<List<(ObjectHash, StoredUpload?)>> FindUploadsAsync(
        byte[] row,
        IEnumerable<ObjectHash> hashes,
        CancellationToken waiting
    )
    {
        List<(ObjectHash, StoredUpload?)> found = [];
        foreach (ObjectHash[] page in hashes.Chunk(Paging.Size))
        {
            found.AddRange(await store.Database.ReadAsync(sql => Find(sql, page), waiting));
        }

        return found;

        List<(ObjectHash, StoredUpload?)> Find(Sql sql, ObjectHash[] page) =>
            [.. page.Announced(hash => UploadTable.Expect(sql, row, hash)).Select(hash => (hash, UploadTable.Find(sql, row, hash)))];
    }

    private async Task<byte[]> ReadAsync(StoredUpload upload, CancellationToken waiting)
    {
        await using Stream content = await store.Whole.OpenAsync(upload.File, 0, waiting)
            ?? throw new FileNotFoundException($"content {upload.File} is missing");
        byte[] bytes = new byte[upload.Size];
        await content.ReadExactlyAsync(bytes, waiting);
        return bytes;
    }

    private long NowMs() => time.GetUtcNow().ToUnixTimeMilliseconds();

    private sealed record PendingChange(string Text, byte[] Signed, AccountHead Head, ReceivedChangeObjects Brought);
}
