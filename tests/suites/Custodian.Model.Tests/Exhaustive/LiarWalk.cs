using Custodian.Client.Retirement;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Walks through any number of unlocks while some nodes lie. In each state, it also replaces the liars by new nodes, and unlocks once.
/// </summary>
/// <remarks>
/// Only the honest nodes' records count. At each operation, the liars show some of these records, and fail some kinds of call. They all
/// tell the same lie. If they are fewer than n-t, the first node may be silent, and so miss records.
/// </remarks>
internal sealed class LiarWalk
{
    internal const string Grows = "unasked renewals leave more than three records";
    internal const string Frozen = "an unlock without the liars does not end with one record at every present node";

    private static readonly CallKind[][] s_failures =
    [
        [],
        [CallKind.Describe, CallKind.Evaluate],
        [CallKind.Deposit],
        [CallKind.Confirm],
        [CallKind.Activate],
        [CallKind.Confirm, CallKind.Activate],
    ];

    private readonly World _world;
    private readonly ClientModel _client;
    private readonly Promises _before;
    private readonly Promises _after;
    private readonly int[] _liars;
    private readonly int?[] _silent;
    private readonly Queue<(int[] Accounts, bool HadFaults)> _waiting = [];
    private readonly HashSet<(string, bool)> _seen = [];
    private readonly Dictionary<ModelRecord, int> _numbers = [];

    internal LiarWalk(int n, int t, int liars, ClientRules rules)
    {
        _world = new World(n, t, [.. Enumerable.Repeat(Standing.Gone, liars)]);
        _client = new ClientModel(_world, rules);
        _before = new Promises(_world, _client);
        _after = new Promises(_world, new ClientModel(_world, rules with { RenewsWithoutRequest = false }, era: liars));
        _liars = [.. _world.History.Nodes(liars, Standing.Gone)];
        _silent = liars < n - t ? [null, 0] : [null];
    }

    /// <summary>Whether the user also asks for renewals, and so can fill the honest nodes.</summary>
    internal bool HasRequests { get; init; }

    /// <summary>States with at most so many records also get every crash and lost message. Then only the key's loss counts.</summary>
    internal int MostRecordsWithFaults { get; init; }

    /// <summary>The first broken promise, and the honest nodes at that time; null if there is none.</summary>
    internal string? Broken { get; private set; }

    /// <summary>The most records that an honest node has had.</summary>
    internal int MostRecords { get; private set; }

    internal int States => _seen.Count;

    internal LiarWalk Run()
    {
        int[] empty = [.. Enumerable.Repeat(_world.Empty, _world.Nodes)];
        foreach (int? silent in _silent)
        {
            Add(_before.RunWithoutFaults(empty, new DeviceOperation("A", Operation.Enrol), silent: silent).Accounts, hadFaults: false);
        }

        while (Broken is null && _waiting.TryDequeue(out var state))
        {
            if (!state.HadFaults)
            {
                CheckBrakeAndCure(state.Accounts);
                TellLies(state.Accounts);
            }

            if (Of(state.Accounts).Records.Length <= MostRecordsWithFaults)
            {
                TellLiesWithFaults(state.Accounts);
            }
        }

        return this;
    }

    private Holdings Of(int[] accounts) => new(_world, accounts);

    private DeviceOperation Unlock(int[] accounts) => new("A", Operation.Unlock, Of(accounts).Held.Last());

    private DeviceOperation RenewalAfter(Stage unlock) => new(DeviceFor(unlock.Given!), Operation.Renew, unlock.Given) { After = unlock };

    /// <summary>The device's name tells the new record from those that replace other records.</summary>
    private string DeviceFor(ModelRecord record) =>
        $"A{(_numbers.TryAdd(record, _numbers.Count) ? _numbers.Count - 1 : _numbers[record])}:";

    private int[] WithLiars(int[] accounts, int shown) => [.. accounts.Select((account, node) => _liars.Contains(node) ? shown : account)];

    /// <summary>The liars show an honest node's records: all, none, only the oldest, or all but the oldest or the newest.</summary>
    private IEnumerable<int[]> Lies(int[] accounts)
    {
        ModelRecord[] all = [.. Of(accounts).Records];
        ModelRecord[][] hidden =
        [
            [],
            all,
            all[1..],
            all[..1],
            all[^1..],
        ];
        IEnumerable<int> shown = accounts[.._liars[0]].SelectMany(honest => hidden.Select(some => some.Aggregate(honest, _world.Without)));
        return shown.Distinct().Select(account => WithLiars(accounts, account));
    }

    private void Add(int[] accounts, bool hadFaults)
    {
        int[] honest = [.. WithLiars(accounts, _world.Empty).Select(a => _world.WithoutOldTombstones(_world.Forget(a, true, true)))];
        Require(Of(honest).Held.Any(), RenewalPromises.KeyIsLost, honest);
        if (_seen.Add((Of(honest).Shape(), hadFaults)))
        {
            _waiting.Enqueue((honest, hadFaults));
        }
    }

    private void TellLies(int[] accounts)
    {
        ModelRecord present = Of(accounts).Held.Last();

        // An envelope names only the last eight records. protocol.md has an older one among its open cases.
        bool canNameAll = Of(accounts).Records.All(present.KeptIn.Prepend(present).Take(Limits.MaxFormerOwners).Contains);
        foreach (
            var (shown, failing, silent) in from lie in Lies(accounts)
            from kinds in s_failures
            from node in _silent
            select (lie, kinds, node)
        )
        {
            (int[] recovered, Stage unlock) = Play(shown, Unlock(accounts));
            Require(unlock.Step == Step.Succeeded, RenewalPromises.SecretFails, accounts);
            if (unlock.Due == RenewalTime.Now)
            {
                Play(recovered, RenewalAfter(unlock));
            }

            if (HasRequests && canNameAll)
            {
                Play(shown, new DeviceOperation(DeviceFor(present), Operation.Change, present));
            }

            (int[], Stage) Play(int[] from, DeviceOperation operation)
            {
                bool IsLost(int node, Call call) => _liars.Contains(node) && failing.Contains(call.Kind);
                var end = _before.RunWithoutFaults(from, operation, silent: silent, isLost: IsLost);
                Add(end.Accounts, hadFaults: false);
                return end;
            }
        }
    }

    private void TellLiesWithFaults(int[] accounts)
    {
        var due = Lies(accounts).SelectMany(shown => Explore(shown, Unlock(accounts))).Where(end => end.Stage.Due == RenewalTime.Now);
        foreach ((int[] recovered, Stage unlock) in due.DistinctBy(end => Of(end.Accounts).Shape(end.Stage.Ring)))
        {
            Explore(recovered, RenewalAfter(unlock));
        }
    }

    private List<(int[] Accounts, Stage Stage)> Explore(int[] accounts, DeviceOperation operation)
    {
        List<(int[], Stage)> ends = [];
        _ = new Explorer(_world, _client).Run(accounts, [operation], (end, stages) =>
        {
            ends.Add((end, stages[0]));
            Add(end, hadFaults: true);
            return null;
        });
        return ends;
    }

    private void CheckBrakeAndCure(int[] accounts)
    {
        MostRecords = Math.Max(MostRecords, accounts.Max(account => _world.At(account).Records.Length));
        Require(HasRequests || MostRecords <= RenewalRule.MostRecordsForNodeReports, Grows, accounts);

        (int[] end, Stage last) = _after.RunWithoutFaults(accounts, Unlock(accounts));
        if (last.Due == RenewalTime.Now)
        {
            (end, last) = _after.RunWithoutFaults(end, RenewalAfter(last));
        }

        Require(new RenewalPromises(_world, _liars.Length).IsFinished(Of(end), last), Frozen, accounts);
    }

    private void Require(bool holds, string promise, int[] accounts) =>
        Broken ??= holds ? null : $"{promise}: {string.Join(' ', accounts.Select(_world.Name))}";
}
