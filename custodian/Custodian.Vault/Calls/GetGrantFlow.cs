using System.Text;
using Custodian.Server.Log;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>Handles GetGrant: returns one grant to its reader or its owner, and proves its entries of the log. Changes nothing.</summary>
internal sealed class GetGrantFlow(
    VaultProfile profile,
    VaultStore store,
    RollbackGate database,
    FailoverGuard failover,
    WitnessedLog witnessed,
    CheckpointLoop checkpoints,
    TimeProvider time
)
{
    /// <summary>Checkpoints are signed once a second, and cosigned a little later.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>After this time, a checkpoint without the witnesses' cosignatures will do.</summary>
    private static readonly TimeSpan WitnessWait = TimeSpan.FromSeconds(5);

    internal async Task<Outcome<GetGrantResponse>> ExecuteAsync(GetGrantRequest wire, Caller caller, CallScope scope)
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        database.Require();
        (KeptGrant grant, GetGrantResponse response, UnreplicatedEntry? newest) = await store.Database.ReadAsync(
            sql => Find(sql, row, wire),
            scope.Waiting
        );
        await failover.SecureAsync(newest, scope.Waiting);
        database.Require();
        if (wire.WithLog)
        {
            SignedTree log = await WaitForAsync(grant.NewestEntry, scope.Waiting);
            response.Checkpoint = log.Note.ToString();
            response.Granted = await ProveAsync(log, grant.GrantedEntry, grant.Hash, scope.Waiting);
            if (grant.State.Withdrawal is { Length: > 0 } withdrawal)
            {
                response.Withdrawn = await ProveAsync(log, grant.WithdrawnEntry, ObjectHash.Of(withdrawal), scope.Waiting);
            }
        }

        return response;
    }

    /// <exception cref="RefusedException">There is no such grant, or the caller is neither side of it. Both look the same.</exception>
    private (KeptGrant, GetGrantResponse, UnreplicatedEntry?) Find(Sql sql, byte[] caller, GetGrantRequest wire)
    {
        if (HashOf(sql, caller, wire) is not { } hash || KeptGrants.Find(sql, hash) is not { } grant)
        {
            throw new RefusedException(RefusalReason.NotGranted);
        }

        var response = new GetGrantResponse { Grant = grant.State };
        if (!grant.Reader.AsSpan().SequenceEqual(caller))
        {
            OwnCopies own = GrantTable.FindOwn(sql, AccountTable.Find(sql, caller).LiveId, hash)
                ?? throw new RefusedException(RefusalReason.NotGranted);
            (response.OwnConsent, response.OwnAnswer) = (Wrap(own.Consent), Encoding.UTF8.GetString(own.Answer));
            response.Grant.Consent = ByteString.Empty;
        }

        return (grant, response, failover.Note(sql, grant.NewestEntry));
    }

    private static ObjectHash? HashOf(Sql sql, byte[] caller, GetGrantRequest wire) =>
        ObjectHash.TryRead(wire.Hash.Span, out ObjectHash hash) ? hash
        : GrantId.TryRead(wire.Id.Span, out GrantId id) ? KeptGrants.FindHash(sql, caller, id)
        : throw RefusedException.Invalid("hash", "32 bytes, or else an id of 16 bytes");

    /// <summary>Waits for a signed log that has the entry with this key.</summary>
    private async Task<SignedTree> WaitForAsync(long entry, CancellationToken waiting)
    {
        for (long started = time.GetTimestamp(); ; await Task.Delay(LookInterval, time, waiting))
        {
            SignedTree? log = time.GetElapsedTime(started) < WitnessWait ? witnessed.Best : checkpoints.Newest;
            if (log?.Checkpoint.Size >= entry)
            {
                return log;
            }

            database.RequireLog();
        }
    }

    /// <param name="key">The key of the entry.</param>
    /// <param name="signed">The hash that the entry is about.</param>
    /// <exception cref="RefusedException">The entry was lost when a backup with a damaged log was restored.</exception>
    private async Task<ProvenEntry> ProveAsync(SignedTree log, long key, ObjectHash signed, CancellationToken waiting)
    {
        if (
            await store.Database.ReadAsync(sql => store.Log.ReadEntries(sql, key, 1), waiting) is not [var bytes]
            || key == 0
            || !VaultLogEntry.TryParse(bytes, out VaultLogEntry? entry)
            || !entry.Signed.Span.SequenceEqual(signed.ToArray())
        )
        {
            throw new RefusedException(
                new Refusal(RefusalReason.RecordNotFound, new FieldFault("log", "whole; it lost this grant's entry"))
            );
        }

        IReadOnlyList<byte[]> proof = await log.Tree.ProveInclusionAsync(key - 1, bytes, log.Checkpoint, waiting);
        return new ProvenEntry
        {
            Index = (ulong)key - 1,
            Entry = Wrap(bytes),
            Proof = { proof.Select(Wrap) },
        };
    }

    private static ByteString Wrap(byte[] bytes) => UnsafeByteOperations.UnsafeWrap(bytes);
}
