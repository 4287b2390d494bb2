namespace Custodian.Model.Tests.Sheets;

/// <summary>
/// All that can happen to one honest node with a sheet for somebody else. The holder has the code, and may have the login too. Each state
/// of the node has a number.
/// </summary>
/// <remarks>
/// Nothing makes the node store a due warning, so it can be down for any time. A crash before a commit is no step, and a crash after it is a
/// step without its answer. A restore takes any state that the node can have as its backup, which is more than a real one can.
/// </remarks>
internal sealed class SheetWorld
{
    internal const long NowMs = 1_790_000_000_000;
    internal const long DayMs = 86_400_000;
    internal const int WaitDays = 4;

    /// <summary>Days only count up to here. Beyond that, the rules tell ages apart only by whether an open sheet has closed again.</summary>
    private const int CountedDays = WaitDays + 1;

    /// <summary>Longer than the wait and the 30 open days together.</summary>
    private const int LongDays = 40;

    private readonly SheetRules _rules;
    private readonly Account _deposited;
    private readonly EvaluateCall _call;
    private readonly ClaimProof _proof;
    private readonly List<HonestNode> _nodes = [];
    private readonly Dictionary<HonestNode, int> _numbers = [];

    internal SheetWorld(SheetRules rules)
    {
        var sheet = new ClientSheet(SheetKind.Trusted, TimeSpan.FromDays(WaitDays));
        (_rules, _deposited) = (rules, sheet.Store(Account.Empty, 0).Change!.Next);
        _call = new EvaluateCall(sheet.Id, AttemptId.Draw(), new byte[32]);
        _proof = new ClaimProof(new byte[32], sheet.EvaluateSignature(_call.Attempt, new byte[32]));
        NumberOf(new HonestNode(_deposited.Active!.Sheet!));
        HashSet<StoredSheet> restored = [];
        for (int i = 0; i < _nodes.Count; i++)
        {
            HonestNode node = _nodes[i];
            Steps.Add([.. Calls(node).Concat(SetClockBack(node)).Select(NumberOf)]);
            Later.Add([NumberOf(Aged(node, 1)), NumberOf(Aged(node, LongDays))]);
            StoredSheet copy = Apply(node, _rules.Restore).Stored;
            if (restored.Add(copy))
            {
                Array.ForEach(Enum.GetValues<Share>(), share => Restored.Add(NumberOf(new HonestNode(copy, Share: share))));
            }
        }
    }

    /// <summary>For each state, those after one call or warning. The first state is that after the Deposit.</summary>
    internal List<int[]> Steps { get; } = [];

    /// <summary>For each state, the one a day later and the one much later.</summary>
    internal List<int[]> Later { get; } = [];

    /// <summary>The states after a restore. The holder keeps the share that he has.</summary>
    internal List<int> Restored { get; } = [];

    internal HonestNode this[int number] => _nodes[number];

    private static HonestNode Aged(HonestNode node, int days) =>
        node with
        {
            Stored = node.Stored with
            {
                Claim = node.Stored.Claim is { } claim
                    ? new SheetClaim(Aged(claim.ClaimedMs, days, CountedDays), claim.Warning, Aged(claim.WarnedMs, days, 2))
                    : null,
                ResumedMs = node.Stored.ResumedMs == 0 ? 0 : NowMs - DayMs,
            },
            ClaimedDays = node.ClaimedDays is { } claimed ? Math.Min(claimed + days, WaitDays) : null,
            WarnedDays = node.WarnedDays is null ? null : 1,
        };

    private static long Aged(long ms, int days, int counted) =>
        (NowMs - ms) / DayMs is var age && (age == LongDays || days == LongDays)
            ? NowMs - (LongDays * DayMs)
            : NowMs - (Math.Min(age + days, counted) * DayMs);

    /// <summary>The node's clock goes back a day. That matters only while it has a claim, and one day in the future is as good as many.</summary>
    private static IEnumerable<HonestNode> SetClockBack(HonestNode node) =>
        node.Stored.Claim is { WarnedMs: NowMs } claim
            ?
            [
                node with
                {
                    Stored = node.Stored with { Claim = new SheetClaim(Back(claim.ClaimedMs), claim.Warning, Back(claim.WarnedMs)) },
                },
            ]
            : [];

    private static long Back(long ms) => ms == NowMs - (LongDays * DayMs) ? ms : ms + DayMs;

    private static Share Judge(HonestNode node) =>
        node.ClaimedDays is not WaitDays ? Share.GivenBeforeTheWait
        : node.WarnedDays is not 1 ? Share.GivenWithoutWarning
        : Share.GivenRightly;

    private IEnumerable<HonestNode> Calls(HonestNode node) =>
        [
            Apply(node, account => SheetRule.Claim(account, _call.Record, NowMs)),
            Apply(node, account => SheetRule.Warn(account, NowMs)),
            Apply(node, account => _rules.Stop(account, _call.Record, NowMs)) with
            {
                ClaimedDays = null,
                WarnedDays = null,
            },
            Apply(node, account => SheetRule.Resume(account, _call.Record, NowMs)),
            Apply(node, account => ClockRule.Decide(account, NowMs)),
            .. Evaluate(node, account => _rules.Evaluate(account, _call, NowMs)),
            .. Evaluate(node, account => SheetEvaluateRule.ByLogin(account, _call, _proof, ClientRecord.Node, NowMs)),
            .. Evaluate(node, account => EvaluateRule.Decide(account, _call, new AttemptPolicy(), NowMs)),
        ];

    /// <summary>The states with the answer lost, and with it delivered.</summary>
    private HonestNode[] Evaluate(HonestNode node, Func<Account, Decision<EvaluateGrant>> rule)
    {
        Decision<EvaluateGrant> decision = rule(AccountOf(node));
        HonestNode next = Apply(node, _ => decision);
        return decision.Answer is null || node.Share != Share.Kept ? [next] : [next, next with { Share = Judge(node) }];
    }

    /// <summary>Takes a rule's change, and notes the notice that the node queues with it. No rule reads the times of Evaluates.</summary>
    private HonestNode Apply<T>(HonestNode node, Func<Account, Decision<T>> rule)
        where T : class
    {
        if (rule(AccountOf(node)).Change is not { } change)
        {
            return node;
        }

        HonestNode next = node with { Stored = change.Next.Active!.Sheet! with { Evaluated = default } };
        return (change.IsCorrection, change.Event.Kind) switch
        {
            (false, AuditKind.SheetClaimed) => next with { ClaimedDays = 0, WarnedDays = null },
            (false, AuditKind.SheetWarned) when node.ClaimedDays >= WaitDays - 1 => next with { WarnedDays = node.WarnedDays ?? 0 },
            _ => next,
        };
    }

    private Account AccountOf(HonestNode node) => _deposited.With(_deposited.Active! with { Sheet = node.Stored });

    private int NumberOf(HonestNode node)
    {
        if (_numbers.TryAdd(node, _nodes.Count))
        {
            _nodes.Add(node);
        }

        return _numbers[node];
    }
}
