using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Accounts;
using Google.Protobuf;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// A set of nodes that run the real rules of Custodian.Core. Accounts are numbered in the order in which they are first seen. The result of
/// each call on each account is computed once, so signatures are verified a few hundred times instead of a million times. All nodes run the
/// same rules, so one result is valid for all of them.
/// </summary>
internal sealed class World
{
    private const long Now = 1_790_000_000_000;
    private static readonly AttemptPolicy s_policy = new() { FirstDelay = TimeSpan.Zero };
    private static readonly SetId s_set = SetId.Parse("model");

    private readonly AccountId _account = AccountId.Derive(s_set, "issuer", "subject");
    private readonly Dictionary<string, ModelRecord> _records = [];
    private readonly Dictionary<RecordId, ModelRecord> _recordsById = [];
    private readonly Dictionary<AttemptId, string> _attempts = [];
    private readonly List<Account> _accounts = [];
    private readonly Dictionary<string, int> _numbers = [];
    private readonly Dictionary<(int Account, Call Call, bool Late), (int Next, Reply Reply)> _decided = [];
    private readonly Dictionary<(int Account, int Node), NodeView> _views = [];
    private readonly Dictionary<(int Account, bool OfFirst, bool OfSecond), int> _forgotten = [];
    private readonly Equivalence _shown;
    private readonly Equivalence _states;

    /// <param name="nodes">How many nodes each set has present.</param>
    /// <param name="threshold">The threshold of each set.</param>
    /// <param name="changes">How a node leaves at each change of the set. A new node takes its place.</param>
    internal World(int nodes, int threshold, params Standing[] changes)
    {
        History = new SetHistory(s_set, nodes, threshold, changes);
        _shown = new Equivalence(a =>
            $"{States(_accounts[a], r => $"<{r.Replacement?.Replaced} {r.AttemptsRemaining > 0}")} {HighestClaim(_accounts[a])}"
        );
        _states = new Equivalence(a => States(_accounts[a], _ => ""));
        Empty = Number(Account.Empty);
    }

    internal SetHistory History { get; }

    /// <summary>How many nodes there are in all sets together.</summary>
    internal int Nodes => History.Ids.Length;

    internal int Threshold => History.Everyone.Threshold;

    /// <summary>The number of an unused account.</summary>
    internal int Empty { get; }

    internal int Decisions => _decided.Count;

    /// <summary>The record that a device makes from the accounts it has seen.</summary>
    internal ModelRecord Record(
        string device,
        ulong generation,
        ImmutableArray<ModelRecord> carried,
        string secret,
        string key,
        ModelRecord? recovered = null,
        int era = 0
    )
    {
        string name =
            $"{device}{generation}{secret}{key}{new string('\'', era)}" + string.Concat(carried.Select(c => $"+{c.Name.Split('+')[0]}"));
        if (!_records.TryGetValue(name, out ModelRecord? record))
        {
            _records[name] = record = new ModelRecord(name, ModelRecord.Plan(History.Sets[era], _account, generation))
            {
                Carried = carried,
                Secret = secret,
                Key = key,
                KeptIn = recovered is null ? [] : [recovered, .. recovered.KeptIn],
                Era = era,
            };
            _recordsById[record.Id] = record;
        }

        return record;
    }

    internal ModelRecord RecordOf(RecordId id) => _recordsById[id];

    internal Account At(int account) => _accounts[account];

    /// <summary>The result of a call on an account.</summary>
    /// <param name="account">The account's number.</param>
    /// <param name="call">The call.</param>
    /// <param name="late">Whether a PENDING record may be displaced now, because time has passed or a clock has jumped.</param>
    internal (int Next, Reply Reply) Apply(int account, Call call, bool late)
    {
        if (!_decided.TryGetValue((account, call, late), out (int, Reply) decided))
        {
            _decided[(account, call, late)] = decided = Decide(account, call, late ? Now + 120_000 : Now);
        }

        return decided;
    }

    /// <summary>Removes the tombstones that do not decide the next generation. Later operations name no destroyed record.</summary>
    internal int WithoutOldTombstones(int account)
    {
        Account all = _accounts[account];
        IEnumerable<Tombstone> newest = all.Tombstones.Where(t => all.Records.All(r => r.Header.Generation < t.Generation));
        return all.Tombstones.IsEmpty ? account : Number(all with { Tombstones = [.. newest.OrderBy(t => t.Generation).TakeLast(1)] });
    }

    /// <summary>The account as a client imagines it after the node has answered a Retire.</summary>
    internal int Without(int account, ModelRecord record) =>
        Number(_accounts[account] with { Records = _accounts[account].Records.RemoveAll(r => r.Id == record.Id) });

    /// <summary>The client's view of a node that shows this account, read with the client's own code.</summary>
    internal NodeView View(int account, int node)
    {
        if (!_views.TryGetValue((account, node), out NodeView? view))
        {
            NodeId id = History.Ids[node];
            DescribeResponse answer = Describe(_accounts[account], id);
            Assert.True(
                DescribeAnswerCheck.TryRead(answer, id, History.Everyone, _account, out view, out NodeOutcome? failure),
                $"{failure}"
            );
            _views[(account, node)] = view;
        }

        return view;
    }

    /// <summary>Describes an account in words.</summary>
    internal string Name(int account) => Describe(_accounts[account]);

    /// <summary>Whether equivalent states are kept apart. This verifies the shortcut that merges them.</summary>
    internal bool KeepsAll { get; init; }

    /// <summary>Removes the charges that no device will name again: those of the first device, the second, or all others.</summary>
    internal int Forget(int account, bool ofFirst, bool ofSecond)
    {
        if (KeepsAll)
        {
            return account;
        }

        if (!_forgotten.TryGetValue((account, ofFirst, ofSecond), out int forgotten))
        {
            bool IsNamed(Charge charge) =>
                (charge.Sequence == SequenceOf("A") && !ofFirst) || (charge.Sequence == SequenceOf("B") && !ofSecond);
            Account all = _accounts[account];
            Account left = all with { Records = [.. all.Records.Select(r => r with { Charges = [.. r.Charges.Where(IsNamed)] })] };
            _forgotten[(account, ofFirst, ofSecond)] = forgotten = Number(Plain(left));
        }

        return forgotten;
    }

    /// <summary>The first account that looks the same to clients. Whether attempts are left counts as a difference.</summary>
    internal int Shown(int account) => KeepsAll ? account : _shown.FirstLike(account);

    internal int SameStates(int account) => KeepsAll ? account : _states.FirstLike(account);

    private string States(Account account, Func<StoredRecord, string> more) =>
        string.Join(' ', account.Records.Select(r => $"{r.State} {RecordOf(r.Id)}{more(r)}").Order(StringComparer.Ordinal));

    private static ulong HighestClaim(Account account) =>
        account.Records.Select(r => r.Header.Generation).Concat(account.Tombstones.Select(t => t.Generation)).DefaultIfEmpty().Max();

    private int Number(Account account)
    {
        string words = Describe(account);
        if (!_numbers.TryGetValue(words, out int number))
        {
            _numbers[words] = number = _accounts.Count;
            _accounts.Add(account);
        }

        return number;
    }

    /// <summary>Describes an account in words, without its charges.</summary>
    internal string Uncharged(int account) =>
        Describe(
            _accounts[account] with
            {
                Records = [.. _accounts[account].Records.Select(r => r with { Charges = [], LastSequence = 0 })],
            }
        );

    private string Describe(Account account) =>
        "["
        + string.Join(
            ' ',
            account
                .Records.Select(r =>
                    $"{r.State} {RecordOf(r.Id)}{(r.Replacement is { } by ? $"<{RecordOf(by.Replaced)}" : "")}"
                    + $"{(r.LastSequence == 0 ? "" : $"({string.Join(',', r.Charges.Select(c => $"{NameOf(c.Attempt)}{c.Sequence}*{c.Evaluations}"))}/{r.LastSequence}/{NameOf(r.ConfirmedAttempt)}{r.ConfirmedSequence})")}"
                )
                .Order(StringComparer.Ordinal)
                .Concat(account.Tombstones.Select(t => $"gone {RecordOf(t.Id)}").Order(StringComparer.Ordinal))
        )
        + "]";

    private string NameOf(AttemptId? attempt) => attempt is { } id ? $"{_attempts[id]}:" : "";

    private (int Next, Reply Reply) Decide(int number, Call call, long now)
    {
        Account account = _accounts[number];
        NodeId node = History.Ids[0];
        ModelRecord? record = call.Record;
        switch (call.Kind)
        {
            case CallKind.Describe:
                return (number, new Reply(null, Shown: Shown(number)));
            case CallKind.Prepare:
                return (number, new Reply(null));
            case CallKind.Deposit:
                return Outcome(number, Deposit(account, call, node, now), Told);
            case CallKind.Activate:
                byte[] activate = record!.Sign(SignaturePurpose.Activate, node, record, SignatureBody.Activate(record.Header.Hash.Span));
                return Outcome(number, ActivateRule.Decide(account, new SignedCall(record.Id, activate), _account, node), Told);
            case CallKind.Evaluate:
                EvaluateCall evaluate = new(record!.Id, Attempt(call.Attempt!), new byte[32]);
                ulong sequence = SequenceOf(call.Attempt!);
                return Outcome(number, EvaluateRule.Decide(account, evaluate, s_policy, now), g => new Reply(
                    null,
                    g.Record.State,
                    sequence
                ));
            case CallKind.Confirm:
                byte[] confirm = record!.Sign(
                    SignaturePurpose.Confirm,
                    node,
                    record,
                    SignatureBody.Confirm(Attempt(call.Attempt!), call.Sequence)
                );
                ConfirmCall confirmed = new(record.Id, Attempt(call.Attempt!), call.Sequence, confirm);
                return Outcome(number, ConfirmRule.Decide(account, confirmed, _account, node), Told);
            case CallKind.Retire:
                byte[] retire = call.Under!.Sign(SignaturePurpose.Retire, node, record!, SignatureBody.Retire(record!.Header.Hash.Span));
                return Outcome(number, RetireRule.Decide(account, new SignedCall(record.Id, retire), _account, node), Told);
            default:
                byte[] body = SignatureBody.Delete(call.Believed, record!.Header.Hash.Span);
                DeleteCall delete = new(record.Id, call.Believed, record.Sign(SignaturePurpose.Delete, node, record, body));
                return Outcome(number, DeleteRule.Decide(account, delete, _account, node), Told);
        }
    }

    private Decision<StateAnswer> Deposit(Account account, Call call, NodeId node, long now)
    {
        ModelRecord record = call.Record!;
        byte[] body = SignatureBody.Deposit(record.Header.Hash.Span, record.MaskedShare);
        Deposit deposit = new()
        {
            Header = record.Header,
            MaskedShare = record.MaskedShare,
            Envelope = record.Envelope,
            DepositSignature = record.Sign(SignaturePurpose.Deposit, node, record, body),
            Replacement = call.Under is { } old ? new Replacement(old.Id, old.SignReplacement(record, node)) : null,
            ReplacesPending = call.Displaced?.Id,
        };
        return DepositRule.FindStored(account, deposit)
            ?? (
                DepositRule.Verify(deposit, _account, node) is { } refusal
                    ? Decision<StateAnswer>.Refuse(refusal)
                    : DepositRule.Decide(account, deposit, new byte[1], _account, node, now)
            );
    }

    private static Reply Told(StateAnswer answer) => new(null, answer.State);

    private AttemptId Attempt(string name)
    {
        AttemptId id = AttemptId.Read(SHA256.HashData(Encoding.ASCII.GetBytes(name)).AsSpan(0, AttemptId.Size));
        _attempts[id] = name;
        return id;
    }

    private (int Next, Reply Reply) Outcome<T>(int number, Decision<T> decision, Func<T, Reply> tell)
        where T : class
    {
        if (decision.Refusal is { } refusal)
        {
            return (number, new Reply(refusal.Reason));
        }

        return (decision.Change is { } change ? Number(Plain(Checked(number, change.Next))) : number, tell(decision.Answer!));
    }

    /// <summary>
    /// Removes differences that do not matter. Every record gets the same storage time, because the next call says whether that record
    /// counts as old. Each device's charge gets a fixed sequence, because sequences only tell charges apart; a Confirm removes all earlier
    /// charges. The last Confirm is forgotten, because nobody will repeat it.
    /// </summary>
    private Account Plain(Account account) => account with { Records = [.. account.Records.Select(Plain)] };

    private StoredRecord Plain(StoredRecord record) =>
        record with
        {
            StoredMs = Now,
            Charges =
            [
                .. record
                    .Charges.Select(c => c with { ChargedMs = Now, Sequence = SequenceOf(_attempts[c.Attempt]) })
                    .OrderBy(c => c.Sequence),
            ],
            LastSequence = record.Charges.IsEmpty ? 0 : record.Charges.Max(c => SequenceOf(_attempts[c.Attempt])),
            ConfirmedAttempt = null,
            ConfirmedSequence = 0,
        };

    internal static ulong SequenceOf(string attempt) => (ulong)(attempt[0] - 'A' + 1);

    /// <summary>
    /// Checks what must hold after every call: no record disappears without a tombstone, and no sequence or attempt count goes back.
    /// </summary>
    private Account Checked(int before, Account next)
    {
        foreach (StoredRecord record in _accounts[before].Records)
        {
            StoredRecord? later = next.Find(record.Id);
            Assert.True(later is null ? next.FindTombstone(record.Id) is not null : later.LastSequence >= record.LastSequence);
            Assert.True(later is null || later.AttemptsUsed >= record.AttemptsUsed || later.ConfirmedSequence > record.ConfirmedSequence);
        }

        Assert.True(next.HighestGeneration >= _accounts[before].HighestGeneration);
        return next;
    }

    /// <summary>The answer of a node's Describe, signed for this node.</summary>
    private DescribeResponse Describe(Account account, NodeId node)
    {
        DescribeResponse response = new() { NodeId = node.Value, SetId = s_set.Value };
        response.Records.AddRange(
            account.Records.Select(r => new RecordStatus
            {
                Header = ByteString.CopyFrom(r.Header.Bytes.Span),
                State = r.State,
                AttemptsUsed = r.AttemptsUsed,
                AttemptsRemaining = r.AttemptsRemaining,
                RecordId = ByteString.CopyFrom(r.Id.ToArray()),
                Generation = r.Header.Generation,
                ReplaceSignature = r.Replacement is { } by
                    ? ByteString.CopyFrom(RecordOf(by.Replaced).SignReplacement(RecordOf(r.Id), node))
                    : ByteString.Empty,
            })
        );
        response.Records.AddRange(
            account.Tombstones.Select(t => new RecordStatus
            {
                State = RecordState.Destroyed,
                RecordId = ByteString.CopyFrom(t.Id.ToArray()),
                Generation = t.Generation,
            })
        );
        return response;
    }
}
