using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Custodian.Protocol.Log;
using Custodian.Protocol.Wire;

namespace Custodian.Client.History;

/// <summary>Asks every node for the user's part of its audit log. Costs no attempt.</summary>
internal sealed class HistoryFlow(Operation operation)
{
    /// <summary>Older entries are left out: a node could go on for ever.</summary>
    private const int MostEntries = 20_000;
    private const int MostPages = 80;

    private readonly OutcomeTable _outcomes = new();
    private readonly ConcurrentDictionary<NodeId, AccountLog> _logs = [];

    internal async Task<AccountHistory> RunAsync(CancellationToken cancellation)
    {
        StageProgress progress = new(operation.Progress, CustodyStage.Describing, operation.Set.Nodes.Length);
        await Task.WhenAll(operation.Set.Nodes.Select(node => ReadAsync(node.Id, progress, cancellation))).ConfigureAwait(false);
        var evidence = new HistoryEvidence(
            operation.Set.Id,
            [.. operation.Set.Nodes.Select(node => _logs.GetValueOrDefault(node.Id)).OfType<AccountLog>()]
        );
        CustodianLogKeys keys = operation.Core.Options.LogKeys ?? CustodianLogKeys.None;
        int witnesses = operation.Set.Nodes.Count(node => !node.Retired);
        var peers = new PeerCosignatureCheck(keys, witnesses, operation.Core.Options.TimeProvider.GetUtcNow());
        return evidence.Read(keys, peers, _outcomes.Snapshot(), needsKeys: false, operation.Core.DeviceAttempts.Knows);
    }

    /// <summary>One node's log, which is not checked yet; null if the node gave none.</summary>
    internal async Task<(AccountLog? Log, NodeOutcome Outcome)> AskAsync(NodeId node, CancellationToken cancellation)
    {
        Reply<HistoryResponse> first = await operation.HistoryAsync(node, 0, cancellation).ConfigureAwait(false);
        _outcomes.Set(node, first.IsAnswer ? await KeepAsync(node, first.Value, cancellation).ConfigureAwait(false) : first.Outcome);
        return (_logs.GetValueOrDefault(node), _outcomes[node]);
    }

    private async Task ReadAsync(NodeId node, StageProgress progress, CancellationToken cancellation) =>
        progress.Done(node, (await AskAsync(node, cancellation).ConfigureAwait(false)).Outcome);

    [SuppressMessage(
        "Design",
        "CA1031:Do not catch general exception types",
        Justification = "an answer that cannot be read is its node's failure, and no other's"
    )]
    private async Task<NodeOutcome> KeepAsync(NodeId node, HistoryResponse first, CancellationToken cancellation)
    {
        try
        {
            _logs[node] = new AccountLog(
                node,
                operation.Account,
                await ReadAllAsync(node, first, cancellation).ConfigureAwait(false),
                [.. first.Proof.Select(hash => hash.ToByteArray())],
                first.Checkpoint,
                first.StatementSignature.Memory
            );
            return NodeOutcome.Answered;
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            string why = $"its answer cannot be read: {failure.GetType().Name}";
            ClientLog.NodeFaulty(operation.Core.Log, node.Value, why);
            return NodeOutcome.Faulty(why);
        }
    }

    /// <summary>The entries of all pages. The chain ties them to the newest page, whose proof covers them.</summary>
    private async Task<ImmutableArray<PlacedEntry>> ReadAllAsync(NodeId node, HistoryResponse page, CancellationToken cancellation)
    {
        List<PlacedEntry> entries = [];
        for (int pages = 0; pages < MostPages && page.Entries.Count > 0 && entries.Count + page.Entries.Count <= MostEntries; pages++)
        {
            entries.AddRange(page.Entries.Select(entry => new PlacedEntry(entry.Index, entry.Entry.Memory)));
            if (entries[^1].Index is 0 or > long.MaxValue)
            {
                // There is nothing older, or no log is so long: then the check of the entries names the fault.
                break;
            }

            Reply<HistoryResponse> next = await operation.HistoryAsync(node, entries[^1].Index + 1, cancellation).ConfigureAwait(false);
            if (!next.IsAnswer || next.Value.Entries.Any(entry => entry.Index >= entries[^1].Index))
            {
                break;
            }

            page = next.Value;
        }

        return [.. entries];
    }
}
