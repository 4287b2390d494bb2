using Custodian.Core.Rules;
using Custodian.Server.Log;

namespace Custodian.Node.Store;

// The node as a witness of other logs, and a database that is older than it was.
internal sealed partial class SqliteAccountStore
{
    private const long AccountsAtOnce = 64;

    public NoteKey WitnessKey =>
        WithSeed("custodian/v1 witness key", seed =>
            NoteKey.Create(LogOrigin.WitnessName(Node), NoteKeyType.Cosignature, NoteKey.PublicKeyOf(seed))!
        );

    public NoteSignature Cosign(string text, long unixSeconds) =>
        WithSeed("custodian/v1 witness key", seed => NoteKey.Cosign(LogOrigin.WitnessName(Node), seed, text, unixSeconds));

    public Task<string?> ReadWitnessedAsync(NodeId node, CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => WitnessTables.ReadCheckpoint(reader.Connection, node), cancellationToken);

    public Task KeepWitnessedAsync(NodeId node, string checkpoint, CancellationToken cancellationToken) =>
        WriteAsync(new TableWrite(connection => WitnessTables.WriteCheckpoint(connection, node, checkpoint)), cancellationToken);

    public Task KeepForkAsync(LogFork fork, CancellationToken cancellationToken)
    {
        string origin = fork.One[..fork.One.IndexOf('\n', StringComparison.Ordinal)];
        return WriteAsync(new TableWrite(connection => WitnessTables.AddFork(connection, origin, fork)), cancellationToken);
    }

    public Task<IReadOnlyList<LogFork>> ReadForksAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync<IReadOnlyList<LogFork>>(reader => WitnessTables.ReadForks(reader.Connection), cancellationToken);

    public Task KeepSafeCheckpointAsync(string checkpoint, CancellationToken cancellationToken) =>
        WriteAsync(new TableWrite(connection => SafeCheckpoint.Write(connection, checkpoint)), cancellationToken);

    public Task<string?> ReadSafeCheckpointAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => SafeCheckpoint.Read(reader.Connection), cancellationToken);

    public Task NoteAuditKeyAsync(NodeId peer, uint version, CancellationToken cancellationToken) =>
        WriteAsync(new TableWrite(connection => WitnessTables.WriteAuditKey(connection, peer, version)), cancellationToken);

    public Task<IReadOnlyDictionary<NodeId, uint>> ReadAuditKeysAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync<IReadOnlyDictionary<NodeId, uint>>(reader => WitnessTables.ReadAuditKeys(reader.Connection), cancellationToken);

    /// <inheritdoc/>
    /// <remarks>Also limits every record to one attempt.</remarks>
    public async Task MarkBehindAsync(long lostEpoch, CancellationToken cancellationToken)
    {
        _acceptance.BeginMarking();
        var begin = new TableWrite(connection =>
        {
            using var audit = new AuditWriter(connection, Node, _secrets, _time);
            RestoredCopy.BeginWhileServing(connection, _secrets, audit, NowMs(), lostEpoch);
        })
        {
            FollowsOlderLog = true,
        };
        await WriteAsync(begin, cancellationToken).ConfigureAwait(false);

        // A crash from here on leaves the mark, and the next opening limits all records.
        int accounts = 0;
        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            IReadOnlyList<(long Id, byte[] Row)> page = await ReadFromPoolAsync(
                    reader => RestoredCopy.IsMarked(reader.Connection) ? AccountPages.ReadOne(reader.Connection, from, AccountsAtOnce) : [],
                    cancellationToken
                )
                .ConfigureAwait(false);
            await Task.WhenAll(page.Select(account => LimitAsync(account.Row, cancellationToken))).ConfigureAwait(false);
            accounts += page.Count;
            next = page.Count == 0 ? null : RowKeys.After(page[^1].Id);
        }

        await WriteAsync(new TableWrite(RestoredCopy.EndLimiting), cancellationToken).ConfigureAwait(false);
        await _acceptance.EndMarkingAsync(() => ReadRestorationAsync(cancellationToken)).ConfigureAwait(false);
        StorageLog.Behind(_logger, accounts);
    }

    private async Task LimitAsync(byte[] row, CancellationToken cancellationToken)
    {
        try
        {
            await DecidePatientlyAsync(row, RestoreRule.Decide, cancellationToken).ConfigureAwait(false);
        }
        catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered)
        {
            // The node refuses every call for this account, now as before.
        }
    }

    private async Task WriteAsync(TableWrite write, CancellationToken cancellationToken)
    {
        await _loop.EnqueueAsync(write, cancellationToken).ConfigureAwait(false);
        await write.WaitAsync(cancellationToken).ConfigureAwait(false);
    }
}
