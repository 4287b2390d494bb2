using System.Buffers;
using Custodian.Server.Limits;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Contents;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles Read: sends one version of an item to its owner, to the reader of a grant, or to the holder of a pass. For the last two,
/// the vault logs the request before it sends the first byte.
/// </summary>
internal sealed class ReadFlow(
    VaultProfile profile,
    VaultStore store,
    RollbackGate database,
    PassAccess passes,
    CallRates rates,
    CallLimits limits,
    TimeProvider time
)
{
    private const int MessageBytes = 64 * 1024;

    /// <summary>How many Reads one caller can make at once. A business may read what many people share with it.</summary>
    private const int CallsOfCaller = 100;

    /// <summary>Half of the usual <c>limits:calls</c>: a large content can take hours on a slow line, and all other calls go on.</summary>
    private const int CallsAtOnce = 1000;

    private readonly WaitingCalls _calls = new(CallsAtOnce, CallsOfCaller, limits);

    internal Task<Outcome<Sent>> ExecuteAsync(ReadRequest wire, Caller caller, CallScope scope, AnswerStream<ReadPart> answer)
    {
        var watched = new WatchedAnswer<ReadPart>(answer, time);
        return _calls.RunAsync(scope, end => AnswerAsync(wire, caller, scope, watched, end), watched.Gone, () => watched.GoesOn);
    }

    private async Task<Outcome<Sent>> AnswerAsync(
        ReadRequest wire,
        Caller caller,
        CallScope scope,
        WatchedAnswer<ReadPart> answer,
        CancellationToken end
    )
    {
        database.Require();
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        if (!AttributeId.TryRead(wire.Attribute.Span, out AttributeId itemId))
        {
            throw RefusedException.Invalid("attribute", "16 bytes");
        }

        ReadableVersion version =
            scope.Holder is PassHolder holder ? await FindByPassAsync(holder, wire, itemId, scope)
            : wire.Read.Length == 0 ? await FindOwnAsync(row, itemId, wire.Version, scope.Waiting)
            : await FindGrantedAsync(row, wire.Read, itemId, wire.Version, scope);
        if (wire.Offset > (ulong)version.Stored.Size)
        {
            throw RefusedException.Invalid("offset", "within the content");
        }

        await using Stream content = await store.Whole.OpenAsync(version.Stored.File, (long)wire.Offset, end)
            ?? throw await ExplainMissingAsync(version.Stored.File, end);
        await answer.SendAsync(new ReadPart(StartOf(version)), end);
        for (long left = version.Stored.Size - (long)wire.Offset; left > 0; left -= MessageBytes)
        {
            await SendAsync(content, (int)Math.Min(MessageBytes, left), answer, end);
        }

        return Sent.All;
    }

    /// <summary>Sends the next bytes. Those of a bucket must arrive first, because the writing of a message cannot wait.</summary>
    private static async Task SendAsync(Stream content, int length, WatchedAnswer<ReadPart> answer, CancellationToken end)
    {
        if (content is FileStream)
        {
            await answer.SendAsync(new ReadPart(content, length), end);
            return;
        }

        // After a failure the array is not given back: a cancelled write may still read it.
        byte[] buffer = ArrayPool<byte>.Shared.Rent(length);
        int read = await content.ReadAtLeastAsync(buffer.AsMemory(0, length), length, throwOnEndOfStream: false, end);
        await answer.SendAsync(read == length ? new ReadPart(new MemoryStream(buffer), length) : throw ReadPart.TooShort(), end);
        ArrayPool<byte>.Shared.Return(buffer);
    }

    /// <summary>A content may be deleted after its row was read. If the row is still there, the content is lost.</summary>
    private async Task<Exception> ExplainMissingAsync(string file, CancellationToken end)
    {
        if (!await store.Database.ReadAsync(sql => sql.Finds("SELECT 1 FROM versions WHERE file = ?1", file), end))
        {
            return new RefusedException(RefusalReason.RecordNotFound);
        }

        string lost = $"content {file} is missing in {store.Whole.Place}; 'custodian-vault verify' names all such contents";
        return store.Whole is BucketContents ? new BucketException(lost) : new IOException(lost);
    }

    private async Task<ReadableVersion> FindOwnAsync(byte[] row, AttributeId itemId, uint version, CancellationToken waiting)
    {
        StoredVersion? stored = await store.Database.ReadAsync(
            sql => VersionTable.Find(sql, AccountTable.Find(sql, row).LiveId, itemId, version),
            waiting
        );
        database.Require();
        return stored is null ? throw new RefusedException(RefusalReason.RecordNotFound) : new ReadableVersion(stored, stored.Key);
    }

    private async Task<ReadableVersion> FindByPassAsync(PassHolder holder, ReadRequest wire, AttributeId itemId, CallScope scope)
    {
        // The holder has the owner's signing key, and so could sign the reading of what others share with the owner.
        StoredVersion stored =
            wire.Read.Length == 0
                ? await passes.FindVersionAsync(holder, itemId, wire.Version, scope)
                : throw new RefusedException(RefusalReason.ScopeMissing);
        return new ReadableVersion(stored, stored.Key);
    }

    private async Task<ReadableVersion> FindGrantedAsync(byte[] row, string signed, AttributeId itemId, uint version, CallScope scope)
    {
        database.RequireLog();
        AccountHead reader = await store.Database.ReadAsync(sql => AccountTable.Find(sql, row), scope.Waiting);
        GrantedRead read = Verify(signed, reader);
        return await store.Database.WriteAsync(
            sql =>
            {
                database.Require();
                long nowMs = time.GetUtcNow().ToUnixTimeMilliseconds();
                var log = new VaultLogWriter(sql, store.Vault, nowMs);
                var reading = new GrantedReading(sql, log, nowMs);
                ReadableVersion found = reading.Find(row, read, itemId, version);
                reading.Note(found, row, read, ObjectHash.Of(signed), scope.Login, () => rates.ByWrites(CallRates.KeyOf(scope.Caller)));
                return found;
            },
            scope.Waiting
        );
    }

    private GrantedRead Verify(string signed, AccountHead reader)
    {
        var read = GrantedRead.Verify(signed, reader.Signing ?? throw new RefusedException(RefusalReason.NotGranted));
        return read.Vault == profile.Vault ? read : throw RefusedException.Invalid("read.vault", "this server's vault_id");
    }

    private static ReadStart StartOf(ReadableVersion version) =>
        new()
        {
            Manifest = System.Text.Encoding.UTF8.GetString(version.Stored.Manifest),
            Card = UnsafeByteOperations.UnsafeWrap(version.Stored.Card),
            Key = UnsafeByteOperations.UnsafeWrap(version.Key),
            Size = (ulong)version.Stored.Size,
        };
}
