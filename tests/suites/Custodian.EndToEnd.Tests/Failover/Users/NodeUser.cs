using System.Collections.Concurrent;
using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>A user with one record. The user confirms no attempt, so the record must keep a charge for each answered one.</summary>
internal sealed class NodeUser(Realm realm, ReplicatedServer node, int maxAttempts) : User(realm, node)
{
    /// <summary>The sequence of each answered attempt, by the hash of its blinded point.</summary>
    private readonly ConcurrentDictionary<ByteString, ulong> _answered = [];

    /// <summary>The states that the node has confirmed. They only rise.</summary>
    private readonly ConcurrentBag<RecordState> _states = [];

    private SoloRecord? _record;

    internal int AnsweredAttempts => _answered.Count;

    /// <summary>Prepares the record, and returns its Deposit.</summary>
    internal async Task<Call> PrepareAsync()
    {
        var set = SetId.Parse(Realm.SetId);
        (SoloRecord Record, DepositRequest Deposit) made = default;
        await Line.SendAsync(async caller =>
        {
            AccountId account = AccountId.Derive(set, Realm.Issuer.Name, Subject);
            var draft = new SoloRecord.Draft(caller, set, NodeId.Parse(ServerId), account) { MaxAttempts = maxAttempts };
            made = draft.Complete(await caller.Client.PrepareAsync(draft.Prepare(), caller.Headers));
        });
        _record = made.Record;
        DepositRequest deposit = made.Deposit!;
        return async caller => _states.Add((await caller.Client.DepositAsync(deposit, caller.Headers)).State);
    }

    internal async Task<NodeUser> EnrolAsync()
    {
        await Line.SendAsync(await PrepareAsync());
        await Line.SendAsync(async caller => _states.Add((await _record!.Through(caller).ActivateAsync()).State));
        return this;
    }

    /// <summary>A new attempt.</summary>
    internal Call Evaluate()
    {
        SoloRecord.Attempt attempt = _record!.NewAttempt();
        return async caller =>
        {
            EvaluateResponse answer = await _record.Through(caller).EvaluateAsync(attempt);
            Assert.Equal(_record.Mask, attempt.Blinded.MaskOf(answer.Evaluated));
            _answered[ByteString.CopyFrom(SHA256.HashData(attempt.Blinded.Bytes.Span))] = answer.Sequence;
        };
    }

    internal Call Delete() =>
        async caller =>
        {
            await _record!.Through(caller).DeleteAsync(RecordState.Active);
            _states.Add(RecordState.Destroyed);
        };

    /// <summary>The node's status of the record; null if it has none.</summary>
    internal async Task<RecordStatus?> StatusAsync()
    {
        DescribeResponse described = new();
        await Line.SendAsync(async caller =>
            described = await caller.Client.DescribeAsync(new DescribeRequest { SetId = Realm.SetId }, caller.Headers)
        );
        return described.Records.SingleOrDefault();
    }

    internal override async Task<List<Finding>> CheckAsync()
    {
        List<Finding> findings = [];
        RecordStatus? status = await StatusAsync();
        RecordState answered = _states.DefaultIfEmpty().Max();
        if ((status?.State ?? RecordState.Unspecified) < answered)
        {
            findings.Add(new(Breach.LostRecord, $"the record of {Subject} was {answered}, and is {status?.State.ToString() ?? "missing"}"));
        }

        // A destroyed record has no charges. But no two attempts may have had the same one.
        int uncharged = answered == RecordState.Destroyed ? 0 : _answered.Keys.Except(status?.Attempts ?? []).Count();
        if (uncharged > 0 || _answered.Count > maxAttempts || _answered.Values.Distinct().Count() < _answered.Count)
        {
            string sequences = string.Join(", ", _answered.Values.Order());
            findings.Add(new(Breach.FreeAttempt, $"{Subject} has the attempts {sequences} of {maxAttempts}; {uncharged} are not charged"));
        }

        return findings;
    }

    public override void Dispose()
    {
        _record?.Dispose();
        base.Dispose();
    }
}
