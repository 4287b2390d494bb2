using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Client.Recovery;

/// <summary>
/// Tries a secret at one node: blinds the secret, sends Evaluate, checks the answer, and unmasks the key share. Every try has a new
/// attempt_id. A resend repeats the id and the blinded point byte for byte, so it costs no further attempt.
/// </summary>
[SuppressMessage("Design", "CA1031:Do not catch general exception types", Justification = "one failed attempt must not end the others")]
internal sealed class NodeAttempt : IDisposable
{
    private readonly Operation _operation;
    private readonly Header _header;
    private readonly HeaderParticipant _participant;
    private readonly BlindedInput _input;
    private readonly ReportedRecord? _before;
    private readonly int _explainedElsewhere;
    private readonly AttemptId _attempt = AttemptId.Draw();
    private ByteString? _blinded;
    private NodeOutcome? _lastFailure;
    private int _own;
    private int? _listedForeign;

    /// <param name="operation">Sends the calls to the nodes, for one user.</param>
    /// <param name="record">The record, as the nodes have shown it.</param>
    /// <param name="participant">The node.</param>
    /// <param name="stretched">The stretched secret.</param>
    internal NodeAttempt(Operation operation, HeldRecord record, HeaderParticipant participant, SecretBytes stretched)
    {
        Header header = record.Header;
        _operation = operation;
        _header = header;
        _before = record.Reports.FirstOrDefault(r => r.Node == participant.Node);
        _explainedElsewhere = Ranking.Highest(record.Reports.Select(r => r.Explained), header.Threshold);
        _participant = participant;
        _input = new BlindedInput(operation.Account, header.RecordId, participant.Node, stretched);
    }

    internal NodeId Node => _participant.Node;

    /// <summary>Whether the node has charged the attempt, or may have.</summary>
    internal bool MayBeCharged { get; private set; }

    private int ForeignBefore => _before?.Foreign ?? 0;

    /// <summary>Sends the attempt to the node, or sends it again. It never throws: a cancelled attempt is returned as unanswered.</summary>
    internal async Task<NodeAnswer> RunAsync(CancellationToken cancellation)
    {
        try
        {
            EvaluateRequest request = new()
            {
                RecordId = ByteString.CopyFrom(_header.RecordId.ToArray()),
                AttemptId = ByteString.CopyFrom(_attempt.ToArray()),
                Blinded = _blinded ??= _input.Blind(),
            };
            cancellation.ThrowIfCancellationRequested();

            // Nodes do not limit the attempts at a recovery sheet, so the device does not track them.
            Reply<EvaluateResponse> reply = await (
                _header.Sheet is null ? CountedAsync(request, cancellation) : _operation.EvaluateAsync(Node, request, cancellation)
            ).ConfigureAwait(false);
            if (!reply.IsAnswer)
            {
                // During an outage, the refresh of a token can fail too. That must not end the resends.
                _lastFailure = reply.Outcome.Condition == NodeCondition.NoToken ? _lastFailure ?? reply.Outcome : reply.Outcome;
                return Answer(_lastFailure);
            }

            // If the answer shows more unexplained attempts than before, Describe is sent again to learn who made them. A node that did not
            // show the record in the first Describe is skipped, because it may hang in that call.
            if (_header.Sheet is null && _before is not null && Foreign(Remaining(reply.Value)) > ForeignBefore)
            {
                _listedForeign = await ListForeignAsync(cancellation).ConfigureAwait(false);
            }

            return TryCheck(reply.Value);
        }
        catch (OperationCanceledException)
        {
            return Answer(NodeOutcome.Unanswered);
        }
        catch (Exception failure)
        {
            return Answer(Unreadable(failure));
        }
    }

    public void Dispose() => _input.Dispose();

    private async Task<Reply<EvaluateResponse>> CountedAsync(EvaluateRequest request, CancellationToken cancellation)
    {
        if (MayBeCharged)
        {
            // The ledger has this attempt already.
            return await _operation.EvaluateAsync(Node, request, cancellation).ConfigureAwait(false);
        }

        if (_lastFailure is null)
        {
            _operation.Core.DeviceAttempts.Remember(request.Blinded.Span);
        }

        AttemptLedger own = _operation.Core.Ledger;
        using AttemptLedger.Reading reading = own.Watch(Node);
        own.Add(_header.RecordId, Node);
        try
        {
            Reply<EvaluateResponse> reply = await _operation.EvaluateAsync(Node, request, cancellation).ConfigureAwait(false);
            _own = reading.Most(_header.RecordId);
            MayBeCharged = own.Settle(_header.RecordId, Node, reply.Outcome, reply.MayHaveActed);
            return reply;
        }
        catch
        {
            own.Keep(_header.RecordId, Node);
            throw;
        }
    }

    /// <summary>
    /// Asks the node again for its list of attempts, because its count has risen since Describe. Only the list shows whether another
    /// process on this device made the new attempts. If that process has already cleared the list with a Confirm, it has also reported
    /// other devices' attempts.
    /// </summary>
    /// <returns>How many attempts other devices made; null if the node does not show the record.</returns>
    private async Task<int?> ListForeignAsync(CancellationToken cancellation)
    {
        using var query = AccountQuery.StartAt(_operation, Node);

        // A cancellation is ignored here. The node has already counted the attempt, and the Confirm that resets the counter needs the
        // node's answer to Evaluate.
        await query.CompleteAsync(cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return query.View().At(Node)?.Find(_header.RecordId) is { } now ? Math.Max(ForeignBefore, now.Foreign) : null;
    }

    /// <summary>Reads an answer. If it is unreadable, the node has charged the attempt anyway, so it still gets a Confirm.</summary>
    private NodeAnswer TryCheck(EvaluateResponse response)
    {
        try
        {
            return Check(response);
        }
        catch (Exception failure)
        {
            return Answer(Unreadable(failure), response);
        }
    }

    private NodeOutcome Unreadable(Exception failure)
    {
        string why = $"its answer cannot be read: {failure.GetType().Name}";
        ClientLog.NodeFaulty(_operation.Core.Log, Node.Value, why);
        return NodeOutcome.Faulty(why);
    }

    private NodeAnswer Check(EvaluateResponse response)
    {
        if (AnswerCheck.WhyFaulty(response, _header, Node, _operation.Account) is { } why)
        {
            ClientLog.NodeFaulty(_operation.Core.Log, Node.Value, why);
            return Answer(NodeOutcome.Faulty(why), response);
        }

        SecretBytes share = SecretBytes.Allocate(Limits.ShareSize);
        if (!_input.TryMask(response.Evaluated.Span, share.Span))
        {
            share.Dispose();
            return Answer(NodeOutcome.Faulty("what it evaluated is no point of the curve"), response);
        }

        Xor(share.Span, response.MaskedShare.Span);
        return Answer(NodeOutcome.Answered, response, share);
    }

    private NodeAnswer Answer(NodeOutcome outcome, EvaluateResponse? response = null, SecretBytes? share = null) =>
        new()
        {
            Node = Node,
            Index = _participant.Index,
            Attempt = _attempt,
            Outcome = outcome,
            Share = share,
            Envelope = share is null ? default : response!.Envelope.Memory,
            Sequence = response?.Sequence,
            Remaining = response is null ? null : Remaining(response),
            Foreign = response is null ? null : _listedForeign ?? Foreign(Remaining(response)),
        };

    /// <summary>
    /// How many attempts other devices made at this node. If the node has not listed its attempts, assumes that this device made as many
    /// there as at the other nodes.
    /// </summary>
    private int Foreign(int remaining) =>
        _before?.ForeignLater(remaining, _own) ?? AttemptLedger.Foreign(_header, remaining, _own + _explainedElsewhere);

    private static int Remaining(EvaluateResponse response) => (int)Math.Min(response.AttemptsRemaining, Limits.MaxAttempts);

    private static void Xor(Span<byte> mask, ReadOnlySpan<byte> masked)
    {
        for (int i = 0; i < mask.Length; i++)
        {
            mask[i] ^= masked[i];
        }
    }
}
