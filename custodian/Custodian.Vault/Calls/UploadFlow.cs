using System.Collections.Concurrent;
using Custodian.Server.Limits;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles Upload: receives a content, or an object that does not fit into a Change. If the connection breaks, the vault keeps the bytes
/// that have arrived, and the next call continues after them.
/// </summary>
/// <remarks>
/// <para>The vault writes the row first, then a local file. When all bytes have arrived and their hash is right, it stores the file among
/// the whole contents. Only then does it mark the row as whole. After a crash between any two of these steps, the same call continues the
/// upload.</para>
/// <para>Each replica has its own local file, and answers with the length of that. If two of them finish, both store the same bytes under
/// the same name. So an upload never deletes an object: a version may have it by now, through the other replica.</para>
/// </remarks>
internal sealed partial class UploadFlow(
    VaultProfile profile,
    VaultStore store,
    LongReadLimit reads,
    ActiveUploads active,
    AccountRemoval accounts,
    FileRemoval removal,
    RollbackGate gate,
    CallLimits limits,
    TimeProvider time,
    ILogger<UploadFlow> logger
)
{
    /// <summary>Every upload counts at least this many bytes for the quota. So the quota also limits the number of uploads.</summary>
    private const long LeastCounted = 64 * 1024;

    private const int RememberedLogins = 10_000;
    private const int CallsAtOnce = 200;
    private const int CallsOfCaller = 16;

    private readonly WaitingCalls _calls = new(CallsAtOnce, CallsOfCaller, limits);
    private readonly Throttle _reports = new(time);

    /// <summary>
    /// How many bytes each login may upload before this replica adds up its waiting uploads again, which reads them all. The credit grows
    /// with their number, so the average cost of a call does not. In return, they can exceed the quota by a sixteenth.
    /// </summary>
    private readonly ConcurrentDictionary<UInt128, long> _credits = [];

    /// <summary>Null without a bucket, because a folder frees a deleted content at once.</summary>
    private readonly UploadAllowance? _allowance = (store.Whole as BucketContents)?.Settings is { UploadQuotas: > 0 } bucket
        ? new(bucket.UploadQuotas * profile.Quotas.AccountBytes, bucket.KeepDeleted)
        : null;

    internal Task<Outcome<UploadResponse>> ExecuteAsync(RequestStream<UploadPart> request, Caller caller, CallScope scope) =>
        _calls.RunAsync(scope, end => TakeAsync(request, caller, scope, end), request.Gone);

    private async Task<Outcome<UploadResponse>> TakeAsync(
        RequestStream<UploadPart> request,
        Caller caller,
        CallScope scope,
        CancellationToken end
    )
    {
        UploadStart start = (await request.ReadAsync(end))?.Start ?? throw RefusedException.Invalid("start", "in the first message");
        byte[] row = store.Rows.Of(profile.AccountOf(caller, start.VaultId));
        ObjectHash hash = ObjectHash.TryRead(start.Sha256.Span, out ObjectHash read)
            ? read
            : throw RefusedException.Invalid("start.sha256", "32 bytes");

        // An upload that has lost its place must leave the account's line for long reads: Open and Change wait in the same one.
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(scope.Waiting, end);
        StoredUpload upload = await BeginAsync(caller, row, hash, start.Size, waiting.Token);
        if (upload.IsWhole)
        {
            return new UploadResponse { Received = start.Size };
        }

        using ActiveUploads.Turn turn = await active.TakeOverAsync(upload.File, end, waiting.Token);
        try
        {
            return new UploadResponse { Received = (ulong)await ReceiveAsync(request, row, upload, hash, (long)start.Offset, turn.End) };
        }
        catch (OperationCanceledException) when (!end.IsCancellationRequested)
        {
            // A newer call has taken over the upload.
            return new Refusal(RefusalReason.Changed);
        }
    }

    /// <summary>Finds the upload, or begins a new one.</summary>
    private async Task<StoredUpload> BeginAsync(Caller caller, byte[] row, ObjectHash hash, ulong size, CancellationToken waiting)
    {
        if (size == 0)
        {
            throw RefusedException.Invalid("start.size", "at least 1");
        }

        if (size > (ulong)profile.Quotas.VersionBytes)
        {
            throw new RefusedException(RefusalReason.TooLarge);
        }

        gate.Require();
        await accounts.RunAsync(row, waiting);
        StoredUpload? upload = await store.Database.ReadAsync(sql => UploadTable.Find(sql, row, hash), waiting);
        if (upload is not { IsWhole: true } && Spend(row, LeastCounted) < 0)
        {
            await MakeRoomAsync(caller, row, hash, waiting);
        }

        // A whole upload, too, is answered by a write: a read may show a commit that a failover would lose.
        upload = await store.Database.WriteAsync(sql => Begin(sql, row, hash, (long)size), WriteTurn.IfRoom, waiting);
        return upload.Size == (long)size ? upload : throw RefusedException.Invalid("start.size", "the size that this upload began with");
    }

    /// <summary>An account can have 80,000 uploads, and everybody shares the writer. So the writer does not look through them.</summary>
    private async Task MakeRoomAsync(Caller caller, byte[] row, ObjectHash hash, CancellationToken waiting)
    {
        (List<StoredUpload> surplus, int kept) = await reads.ReadAsync(caller, sql => FindSurplus(sql, row, hash), waiting);
        foreach (StoredUpload[] some in surplus.Chunk(Paging.Size))
        {
            // A crash after this leaves the files listed for removal.
            await store.Database.WriteAsync(sql => Forget(sql, some), WriteTurn.IfRoom, waiting);
            removal.Start();
        }

        if (_credits.Count > RememberedLogins)
        {
            _credits.Clear();
        }

        _credits[ReaderSignals.KeyOf(row)] = kept * LeastCounted / 16;
    }

    /// <returns>The credit that is left.</returns>
    private long Spend(byte[] row, long bytes) => _credits.AddOrUpdate(ReaderSignals.KeyOf(row), -bytes, (_, left) => left - bytes);

    /// <summary>If the database is behind, the newer one may have these uploads as versions.</summary>
    private void Forget(Sql sql, StoredUpload[] uploads)
    {
        gate.Require();
        foreach (StoredUpload upload in uploads.Where(upload => !active.Contains(upload.File)))
        {
            UploadTable.Forget(sql, upload);
        }
    }

    private Written<StoredUpload> Begin(Sql sql, byte[] row, ObjectHash hash, long size)
    {
        gate.Require();
        if (_allowance is not null)
        {
            UploadAllowanceRow.Expect(sql, row);
        }

        if (UploadTable.Find(sql, row, hash) is { } begun)
        {
            return new(begun, WriteEffect.None);
        }

        RequireRoom(size);
        long nowMs = time.GetUtcNow().ToUnixTimeMilliseconds();
        if (_allowance is not null)
        {
            // Only bytes that arrive count, because a thief could announce much and send nothing.
            UploadAllowanceRow.Check(sql, row, _allowance, size, nowMs);
        }

        return new(UploadTable.Insert(sql, row, hash, size, nowMs));
    }

    /// <summary>
    /// Finds the uploads that make room for this one if all together exceed the quota: first the unfinished ones, then the whole ones, each
    /// from the oldest on. If the vault refused the new upload instead, the thief of a token could keep the owner from storing anything for
    /// a day.
    /// </summary>
    private (List<StoredUpload> Surplus, int Kept) FindSurplus(Sql sql, byte[] row, ObjectHash hash)
    {
        StoredUpload? begun = UploadTable.Find(sql, row, hash);
        List<StoredUpload> others = [.. UploadTable.Read(sql, row).Where(upload => upload.File != begun?.File)];
        long counted = others.Sum(Counted) + LeastCounted;
        List<StoredUpload> surplus = [];
        foreach (StoredUpload upload in others.OrderBy(upload => upload.IsWhole).Where(upload => !active.Contains(upload.File)))
        {
            if (counted <= profile.Quotas.AccountBytes)
            {
                break;
            }

            counted -= Counted(upload);
            surplus.Add(upload);
        }

        return (surplus, others.Count - surplus.Count);
    }

    /// <summary>Counts the bytes that have arrived, not the announced size: a thief could announce much and send nothing.</summary>
    private long Counted(StoredUpload upload) =>
        Math.Max(upload.IsWhole ? upload.Size : store.Contents.LengthOfUpload(upload.File), LeastCounted);

    /// <summary>
    /// Refuses uploads before the disk is full. The database needs some space, so that owners can still read, delete and withdraw.
    /// </summary>
    private void RequireRoom(long size)
    {
        long free = store.Contents.FreeBytes;
        if (free - size >= profile.Quotas.ReserveBytes)
        {
            return;
        }

        if (_reports.Take() is { } suppressed)
        {
            LogNoRoom(logger, free >> 20, suppressed);
        }

        throw new RefusedException(RefusalReason.StorageUnavailable);
    }

    /// <summary>Receives the data, and keeps the content once it is whole.</summary>
    /// <returns>How many bytes of the upload the vault has now.</returns>
    private async Task<long> ReceiveAsync(
        RequestStream<UploadPart> request,
        byte[] row,
        StoredUpload upload,
        ObjectHash hash,
        long offset,
        CancellationToken end
    )
    {
        // The content is there already if a call has stored it, and has not marked the row.
        string path = store.Contents.PathOfUpload(upload.File);
        if (!await store.Whole.HoldsAsync(upload.File, upload.Size, end))
        {
            long received = await AppendAsync(request, row, upload, hash, offset, end);
            if (received < upload.Size)
            {
                return received;
            }

            if (_allowance is not null)
            {
                // A crash after this leaves the upload counted, and the same call stores it.
                await store.Database.WriteAsync(
                    sql => UploadAllowanceRow.Take(sql, row, _allowance, upload, time.GetUtcNow().ToUnixTimeMilliseconds()),
                    WriteTurn.IfRoom,
                    end
                );
            }

            // A long PUT can outlast the caller's patience. If its next call ended the PUT, the upload would never finish.
            await store.Whole.StoreAsync(upload.File, path, hash, CancellationToken.None);
        }

        File.Delete(path);
        if (!await store.Database.WriteAsync(sql => UploadTable.Complete(sql, upload), CancellationToken.None))
        {
            // Before this call had its turn, the upload was deleted, or another call finished it and a Change used it.
            removal.Start();
            throw new RefusedException(RefusalReason.Changed);
        }

        return upload.Size;
    }

    /// <summary>Appends the caller's data, if it begins where the file ends. Checks the hash when all bytes have arrived.</summary>
    /// <returns>How many bytes the file has now.</returns>
    private async Task<long> AppendAsync(
        RequestStream<UploadPart> request,
        byte[] row,
        StoredUpload upload,
        ObjectHash hash,
        long offset,
        CancellationToken end
    )
    {
        await using var file = new ArrivingContent(store.Contents.OpenUpload(upload.File), willBeSynced: store.Whole is ContentFolder);
        bool goesOn = file.Length == offset;
        while (goesOn && await request.ReadAsync(end) is { } part)
        {
            if (part.Start is not null || file.Length + part.Data.Length > upload.Size)
            {
                throw RefusedException.Invalid("data", "in each message after the first, and no longer in total than start.size");
            }

            // Others upload at the same time, so there may be less free space than at the beginning.
            RequireRoom(part.Data.Length);
            Spend(row, part.Data.Length);
            await file.AppendAsync(part.Data);
        }

        return file.Length < upload.Size || await file.CheckAsync(hash, end)
            ? file.Length
            : throw RefusedException.Invalid("data", "bytes with the hash start.sha256; the upload begins again");
    }

    [LoggerMessage(
        10,
        LogLevel.Error,
        "uploads are refused: the disk has {Free} MiB of free space, and quota:reserve_mib keeps some for the database; {Suppressed} more since the last such line"
    )]
    private static partial void LogNoRoom(ILogger logger, long free, long suppressed);
}
