using System.Security.Cryptography;
using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Transport;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Sheets;

/// <summary>
/// Stores one new sheet at all nodes, in as many tries as it takes (sheets.md section 7). Not thread-safe. Zeroed on dispose.
/// </summary>
internal sealed class SheetMaking : IDisposable
{
    private readonly Operation _login;
    private readonly Operation _calls;
    private readonly SheetKeys _keys;
    private readonly EnvelopePayload _payload;
    private readonly HeaderFields _plan;
    private readonly HashSet<NodeId> _sent = [];
    private readonly HashSet<NodeId> _stored = [];
    private NewRecord? _record;

    private SheetMaking(Operation login, OwnerView view, int number, KeyMaterial key, SheetOptions options)
    {
        (_login, _calls, Options) = (login, login.Under(login.Set.Id.Sheet(number)!.Value), options);
        _payload = new EnvelopePayload(key.Key, options.ContentType, options.Label, []) { Issuer = login.Issuer, Subject = login.Subject };
        Code = SheetCode.Draw(number);
        _keys = new SheetKeys(Code, login.Set.Id);
        using SecretBytes scalar = _keys.Pass(key.Key);
        using SigningKey pass = SigningKey.Create(scalar.Span);
        RecordId record = RecordId.Draw();
        byte[] salt = options.ChosenLabel is { } label
            ? SheetLabels.SaltWith(label, key.Key, record)
            : RandomNumberGenerator.GetBytes(Limits.NewSaltSize);
        _plan = new HeaderFields
        {
            SetId = _calls.Set.Id,
            AccountId = _calls.Account,
            RecordId = record,
            Generation = view.NextGeneration(_calls.Set.Id),
            Threshold = login.Set.Threshold,
            MaxAttempts = Limits.MaxAttempts,
            Participants = [.. Nodes.Select((node, i) => new HeaderParticipant(node, (byte)(i + 1)))],
            Kdf = SheetAnswerCheck.Cost.WithSalt(salt),
            CreatedUnixMs = 0,
            Sheet = new SheetFields(
                _keys.Claim.PublicKey.ToArray(),
                pass.PublicKey.ToArray(),
                options.ChosenWait,
                (Wire.SheetKind)options.Kind
            ),
        };
    }

    internal SheetCode Code { get; }

    internal SheetOptions Options { get; }

    internal RecordId Record => _plan.RecordId;

    internal HeaderFields Plan => _plan;

    internal (string Issuer, string Subject) Owner => (_login.Issuer, _login.Subject);

    /// <summary>Whether every node has the sheet.</summary>
    internal bool IsStored => Nodes.All(_stored.Contains);

    private IEnumerable<NodeId> Nodes => _login.Set.Participants.Select(node => node.Id);

    /// <summary>Chooses the number and draws the code. Stores nothing.</summary>
    /// <param name="login">The calls, under the set's own name.</param>
    /// <param name="key">The key. The caller disposes it.</param>
    /// <param name="options">Options that are fit.</param>
    /// <param name="cancellation">Cancels.</param>
    internal static async Task<SheetMaking> BeginAsync(
        Operation login,
        KeyMaterial key,
        SheetOptions options,
        CancellationToken cancellation
    )
    {
        var (view, outcomes) = await new OwnerFlow(login).AskAsync(cancellation).ConfigureAwait(false);
        outcomes = outcomes.RemoveRange(login.Set.Nodes.Where(node => node.Retired).Select(node => node.Id));
        ThrowUnlessAllAnswered(outcomes);
        if (options.ChosenWait < view.ShortestWait)
        {
            throw new ArgumentException(
                $"{nameof(options.Wait)} must be at least {view.ShortestWait.TotalSeconds:0} s at these nodes",
                nameof(options)
            );
        }

        SheetMaking making = new(
            login,
            view,
            view.FreeNumber ?? throw new SheetRefusedException(SheetRefusal.NoFreeNumber, outcomes),
            key,
            options
        );
        using SecretBytes payload = making.Serialise();
        if (payload.Length > Limits.MaxPayloadSize)
        {
            making.Dispose();
            throw new KeyTooLargeException(payload.Length - Limits.MaxPayloadSize);
        }

        return making;
    }

    /// <summary>
    /// Stores the sheet at the nodes that lack it. No node gets it before all have answered Prepare. A crash in here leaves it at some
    /// nodes: the owner's list shows it, and a device with the key deletes it if they are too few.
    /// </summary>
    internal async Task<SheetSummary> StoreAsync(CancellationToken cancellation)
    {
        // Made at the first try, so that the time for printing does not count as the time in which a sheet is left unfinished.
        NewRecord record = _record ??= MakeRecord();
        await FindLostAnswersAsync(record.Header, cancellation).ConfigureAwait(false);
        if (!IsStored)
        {
            await StoreAsync(record, [.. Nodes.Except(_stored)], cancellation).ConfigureAwait(false);
        }

        Wire.SheetStatus idle = new() { State = Wire.SheetState.Idle };
        var answers = Nodes.ToDictionary(
            node => node,
            node => new NodeSheets(
                [new SheetAccount(_plan.SetId, [new ShownSheet(node, _plan.SetId, Record, record.Header, idle)], null, 0)],
                ShortestWait: TimeSpan.Zero
            )
        );
        return new OwnerView(_login.Set, answers).Summarise(_ => true, _payload.Secret).Single();
    }

    /// <summary>Deletes the sheet wherever it was sent, also where the answer was lost.</summary>
    internal async Task<SheetChange> DeleteAsync(CancellationToken cancellation)
    {
        if (_record is null)
        {
            return new SheetChange(Code.Number, Record, CustodyException.NoNodes);
        }

        SheetChange change = await new OwnerFlow(_login)
            .DeleteAsync(_record.Header, _record.Keys.Owner, _sent, cancellation)
            .ConfigureAwait(false);
        _sent.IntersectWith(change.Missing);
        return change;
    }

    public void Dispose()
    {
        Code.Dispose();
        _keys.Dispose();
        _payload.Dispose();
        _record?.Dispose();
    }

    private static void ThrowUnlessAllAnswered(ImmutableDictionary<NodeId, NodeOutcome> outcomes)
    {
        NodeOutcome[] failures = [.. outcomes.Values.Where(outcome => outcome.Condition != NodeCondition.Answered)];
        if (failures.Length > 0)
        {
            throw failures.Any(f => f.Refusal?.Reason == RefusalReason.WrongState)
                ? new SheetRefusedException(SheetRefusal.NumberTaken, outcomes)
            : failures.All(MissingRecordReason.IsTokenTrouble)
                ? new TokenRejectedException("too few nodes take the access tokens", outcomes)
            : new TooFewNodesException(outcomes.Count, outcomes.Count - failures.Length, outcomes);
        }
    }

    private SecretBytes Serialise()
    {
        byte[] serialised = _payload.Serialize();
        SecretBytes payload = new(serialised);
        CryptographicOperations.ZeroMemory(serialised);
        return payload;
    }

    private NewRecord MakeRecord()
    {
        using SecretBytes payload = Serialise();
        using SecretBytes recoveryKey = SheetKeys.RecoveryKey(_payload.Secret, Record);
        long now = _login.Core.Options.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();
        return NewRecord.Create(_plan with { CreatedUnixMs = now }, payload.Span, recoveryKey.Span);
    }

    /// <summary>A node that has stored the sheet refuses it under a new mask. So a further try first asks who has it.</summary>
    private async Task FindLostAnswersAsync(Header header, CancellationToken cancellation)
    {
        if (_sent.Count > _stored.Count)
        {
            var (view, _) = await new OwnerFlow(_login).AskAsync(cancellation).ConfigureAwait(false);
            _stored.ExceptWith(Nodes.Except(view.Silent));
            _stored.UnionWith(view.Summarise(_ => null).Where(s => s.Header?.IsSameAs(header) == true).SelectMany(s => s.AtNodes.Keys));
        }
    }

    private async Task StoreAsync(NewRecord record, NodeId[] lacking, CancellationToken cancellation)
    {
        using SecretBytes stretched = await RecoveryFlow.StretchAsync(_calls, _keys.Secret, _plan.Kdf, cancellation).ConfigureAwait(false);
        var replies = await Task.WhenAll(
                lacking.Select(node => PreparedNode.TryPrepareAsync(_calls, Record, node, stretched, cancellation))
            )
            .ConfigureAwait(false);
        try
        {
            cancellation.ThrowIfCancellationRequested();
            ThrowUnlessAllAnswered(WithStored(lacking, replies.Select(reply => reply.Outcome)));
            _sent.UnionWith(lacking);
            NodeOutcome[] outcomes = await Task.WhenAll(replies.Select(r => DepositAsync(record, r.Value!, cancellation)))
                .ConfigureAwait(false);
            _stored.UnionWith(lacking.Where((_, i) => outcomes[i].Condition == NodeCondition.Answered));
            ThrowUnlessAllAnswered(WithStored(lacking, outcomes));
        }
        finally
        {
            Array.ForEach(replies, reply => reply.Value?.Dispose());
        }
    }

    private async Task<NodeOutcome> DepositAsync(NewRecord record, PreparedNode prepared, CancellationToken cancellation)
    {
        Wire.DepositRequest request = Deposits.RequestFor(_calls, record, prepared);
        byte[] body = SignatureBody.Deposit(record.Header.Hash.Span, request.MaskedShare.Span);
        request.ClaimSignature = _calls.Sign(_keys.Claim, SignaturePurpose.Sheet, prepared.Node, Record, body);
        Reply<Wire.DepositResponse> reply = await _calls.DepositAsync(prepared.Node, request, cancellation).ConfigureAwait(false);
        return !reply.IsAnswer || reply.Value.State == Wire.RecordState.Active
            ? reply.Outcome
            : NodeOutcome.Faulty("it stored a sheet and does not have it in effect");
    }

    private ImmutableDictionary<NodeId, NodeOutcome> WithStored(NodeId[] asked, IEnumerable<NodeOutcome> outcomes) =>
        _stored.ToImmutableDictionary(node => node, _ => NodeOutcome.Answered).SetItems(asked.Zip(outcomes, KeyValuePair.Create));
}
