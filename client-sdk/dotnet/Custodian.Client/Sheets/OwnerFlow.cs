using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Sheets;

/// <summary>Lists, stops, resumes and deletes the sheets of a login (sheets.md section 7). All nodes are asked at once.</summary>
/// <param name="operation">The calls, under the set's own name.</param>
internal sealed class OwnerFlow(Operation operation)
{
    /// <summary>Calls Sheets at every node.</summary>
    /// <exception cref="TokenRejectedException">The tokens name different users, or none does.</exception>
    internal async Task<(OwnerView View, ImmutableDictionary<NodeId, NodeOutcome> Nodes)> AskAsync(CancellationToken cancellation)
    {
        var replies = await Task.WhenAll(operation.Set.Nodes.Select(node => AskAsync(node.Id, cancellation))).ConfigureAwait(false);
        var outcomes = replies.ToImmutableDictionary(reply => reply.Node, reply => reply.Outcome);
        AccountReading.ThrowIfTokensDisagree(operation, outcomes);
        return (new OwnerView(operation.Set, replies.Where(r => r.Sheets is not null).ToDictionary(r => r.Node, r => r.Sheets!)), outcomes);
    }

    /// <param name="key">The caller's key; empty for none.</param>
    /// <param name="cancellation">Cancels.</param>
    internal async Task<SheetOverview> ListAsync(SecretBytes key, CancellationToken cancellation)
    {
        var (view, outcomes) = await AskAsync(cancellation).ConfigureAwait(false);
        SheetSummary[] sheets = view.Summarise(sheet => key.Length == 0 ? null : SheetKeys.IsKeptIn(key.Span, sheet), key.Span);
        return new SheetOverview(view, sheets, outcomes);
    }

    internal Task<SheetChange> StopAsync(SheetSummary sheet, CancellationToken cancellation) =>
        ChangeAsync(sheet, sheet.Header?.Threshold - 1, async (calls, node) =>
            Expect(await calls.StopAsync(node, sheet.Record, cancellation).ConfigureAwait(false), isStopped: true)
        );

    internal Task<SheetChange> ResumeAsync(SheetSummary sheet, CancellationToken cancellation) =>
        ChangeAsync(sheet, sheet.Margin, async (calls, node) =>
            Expect(await calls.ResumeAsync(node, sheet.Record, cancellation).ConfigureAwait(false), isStopped: false)
        );

    /// <summary>
    /// Deletes those of these sheets that are live and hold the key. A crash in here leaves sheets that the next list shows.
    /// </summary>
    internal async Task<IReadOnlyList<SheetChange>> DeleteAsync(
        IEnumerable<SheetSummary> sheets,
        SecretBytes key,
        CancellationToken cancellation
    )
    {
        SheetChange?[] changes = await Task.WhenAll(sheets.Select(sheet => TryDeleteAsync(sheet, key, cancellation))).ConfigureAwait(false);
        return [.. changes.OfType<SheetChange>()];
    }

    /// <summary>Deletes a sheet. Null, and nothing is sent, unless it is live and holds the key.</summary>
    internal async Task<SheetChange?> TryDeleteAsync(SheetSummary sheet, SecretBytes key, CancellationToken cancellation)
    {
        if (sheet.Header is not { } header || !SheetKeys.TryOwn(key.Span, header, out RecordKeys? keys))
        {
            return null;
        }

        using (keys)
        {
            return await DeleteAsync(header, keys.Owner, NodesOf(sheet), cancellation).ConfigureAwait(false);
        }
    }

    internal Task<SheetChange> DeleteAsync(Header header, SigningKey owner, IEnumerable<NodeId> nodes, CancellationToken cancellation) =>
        ChangeAsync(header.SetId, header.RecordId, header.AccountId, nodes, header.Threshold - 1, async (calls, node) =>
            (await calls.DeleteAsync(node, header, Wire.RecordState.Active, owner, cancellation).ConfigureAwait(false)).Outcome
        );

    private static IEnumerable<NodeId> NodesOf(SheetSummary sheet) => sheet.AtNodes.Keys.Concat(sheet.Silent).Concat(sheet.UnknownNodes);

    private static NodeOutcome Expect(Reply<Wire.SheetStatus> reply, bool isStopped) =>
        !reply.IsAnswer || (SheetAnswerCheck.HasKnownState(reply.Value) && (reply.Value.State == Wire.SheetState.Stopped) == isStopped)
            ? reply.Outcome
            : NodeOutcome.Faulty($"it did not {(isStopped ? "stop" : "resume")} the sheet");

    private Task<SheetChange> ChangeAsync(SheetSummary sheet, int? mayBeMissing, Func<Operation, NodeId, Task<NodeOutcome>> change) =>
        ChangeAsync(sheet.Set, sheet.Record, sheet.Header?.AccountId, NodesOf(sheet), Math.Max(0, mayBeMissing ?? 0), change);

    private async Task<SheetChange> ChangeAsync(
        SetId name,
        RecordId record,
        AccountId? account,
        IEnumerable<NodeId> nodes,
        int mayBeMissing,
        Func<Operation, NodeId, Task<NodeOutcome>> change
    )
    {
        Operation calls = operation.Under(name, account);
        var outcomes = await Task.WhenAll(
                nodes.Select(async node => KeyValuePair.Create(node, await ChangeAtAsync(node).ConfigureAwait(false)))
            )
            .ConfigureAwait(false);
        return new SheetChange(name.SheetNumber, record, outcomes.ToImmutableDictionary()) { MayBeMissing = mayBeMissing };

        async Task<NodeOutcome> ChangeAtAsync(NodeId node)
        {
            if (!operation.Set.TryGetNode(node, out _))
            {
                return HolderView.UnknownNode;
            }

            NodeOutcome outcome = await change(calls, node).ConfigureAwait(false);
            bool lacksIt = outcome.Refusal?.Reason is RefusalReason.RecordNotFound or RefusalReason.RecordDestroyed;
            if (!lacksIt)
            {
                return outcome;
            }

            // Under another login, every node would say that it lacks the sheet. That must not pass for a sheet that is stopped.
            return calls.LoginAccount == account
                ? NodeOutcome.Answered
                : new NodeOutcome(NodeCondition.NoToken, "no token: the sheet belongs to another login");
        }
    }

    private async Task<(NodeId Node, NodeSheets? Sheets, NodeOutcome Outcome)> AskAsync(NodeId node, CancellationToken cancellation)
    {
        Reply<Wire.SheetsResponse> reply = await operation.SheetsAsync(node, cancellation).ConfigureAwait(false);
        if (!reply.IsAnswer)
        {
            return (node, null, reply.Outcome);
        }

        if (SheetAnswerCheck.WhyFaulty(reply.Value, node, operation.Set.Id) is { } why)
        {
            ClientLog.AnswerUnused(operation.Core.Log, node.Value, why);
            return (node, null, NodeOutcome.Faulty(why));
        }

        IEnumerable<SheetAccount> accounts = reply.Value.Accounts.Select(account =>
            SheetAnswerCheck.Read(account, node, operation.Set.MinThreshold, operation.Under(SetId.Parse(account.SetId)).Account)
        );
        return (node, new NodeSheets([.. accounts], TimeSpan.FromSeconds(reply.Value.ShortestWaitS)), NodeOutcome.Answered);
    }
}
