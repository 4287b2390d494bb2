using System.Collections.Immutable;
using Custodian.Client.Retirement;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Walks through the years of one account. It begins in every state that an enrolment or a change can leave. In each state, the set may
/// change, or a device may unlock with any secret and every fault. That device has the present set or the one before it.
/// </summary>
/// <remarks>
/// Each renewal makes a new record. The walk ends because states of the same <see cref="Holdings.Shape"/> count as one, and because a state
/// with more than <see cref="MostRecords"/> records gets only the unlock without faults. A node that is gone has closed. If it has not, a
/// device with the former set sees the same as if it had retired.
/// </remarks>
internal sealed class RenewalWalk
{
    internal const string TwoKeys = "the nodes hold two keys";
    internal const string SilentCouldComplete = "a silent retired node could complete another record";
    internal const string GoneCouldCompleteKey = "gone nodes could complete a record with another key";
    internal const string GoneCouldCompleteSecret = "gone nodes could complete a change of the secret";
    internal const string GoneCouldCompleteRenewal = "gone nodes could complete a renewal";

    private readonly World _world;
    private readonly ClientModel[] _clients;

    /// <summary>For each era but the last, a client that keeps its set during the next era.</summary>
    private readonly ClientModel[] _outdated;
    private readonly RenewalPromises[] _promises;
    private readonly Queue<State> _waiting = [];
    private readonly HashSet<string> _seen = [];
    private readonly HashSet<string> _renewed = [];
    private readonly Dictionary<ModelRecord, int> _numbers = [];

    internal RenewalWalk(int n, int t, ClientRules rules, Standing[] changes)
    {
        _world = new World(n, t, changes);
        _clients = [.. _world.History.Sets.Select((_, era) => new ClientModel(_world, rules, era))];
        _outdated =
        [
            .. changes.Select(
                (_, era) => new ClientModel(_world, rules, era) { Closed = [.. _world.History.Nodes(era + 1, Standing.Gone)] }
            ),
        ];
        _promises = [.. _world.History.Sets.Select((_, era) => new RenewalPromises(_world, era))];
    }

    /// <summary>Faults are tried in the states that have at most so many records.</summary>
    internal int MostRecords { get; init; } = 2;

    /// <summary>The walk ends as soon as this promise is broken; null to walk on.</summary>
    internal string? StopsAt { get; init; }

    /// <summary>Each broken promise, with the shortest way to it.</summary>
    internal Dictionary<string, string> Broken { get; } = [];

    /// <summary>Each reason for which an unlock without faults has rightly made no renewal, with the shortest way to it.</summary>
    internal Dictionary<string, string> Waits { get; } = [];

    internal int States => _seen.Count;

    /// <summary>From how many states a renewal has run with every fault.</summary>
    internal int Renewals => _renewed.Count;

    private bool HasFoundEnough => StopsAt is not null && Broken.Keys.Any(b => b.StartsWith(StopsAt, StringComparison.Ordinal));

    /// <summary>Begins with every end of this operation.</summary>
    internal void Run(Operation first)
    {
        (int[] accounts, ModelRecord? enrolled) = StateSearch.Begin(_world, new Promises(_world, _clients[0]), first);
        State start = new(0, accounts, null, "the start");
        _ = new Explorer(_world, _clients[0]).Run(accounts, [new DeviceOperation("B", first, enrolled)], (end, _) =>
        {
            Add(new State(0, end, start, $"{first}"));
            return null;
        });
        while (!HasFoundEnough && _waiting.TryDequeue(out State? state))
        {
            Visit(state);
        }
    }

    private Holdings HoldingsOf(State state) => new(_world, state.Accounts);

    private void Add(State state)
    {
        Holdings holdings = HoldingsOf(state);
        if (holdings.Held.Any() && _seen.Add($"{state.Era} {holdings.Shape()}"))
        {
            _waiting.Enqueue(state);
        }
    }

    private void Visit(State state)
    {
        UnlockWithoutFaults(state, silent: null);
        foreach (int retired in _world.History.Nodes(state.Era, Standing.Retired))
        {
            UnlockWithoutFaults(state, retired);
        }

        if (state.Era + 1 < _clients.Length)
        {
            int[] gone = [.. _world.History.Nodes(state.Era + 1, Standing.Gone)];
            int[] accounts = [.. state.Accounts.Select((account, node) => gone.Contains(node) ? _world.Empty : account)];
            Add(new State(state.Era + 1, accounts, state, "a change of the set"));
        }

        Holdings holdings = HoldingsOf(state);
        foreach (ModelRecord secret in holdings.Records.Length <= MostRecords ? holdings.Held.DistinctBy(r => r.Secret) : [])
        {
            Unlock(state, secret, state.Era);
            if (state.Era > 0)
            {
                Unlock(state, secret, state.Era - 1);

                // A further change of the secret adds a secret, so the walk would never end. Its ends are checked, and not followed.
                _ = Explore(
                    state,
                    new DeviceOperation($"A{NumberOf(secret)}c", Operation.Change, secret) { NewSecret = "z" },
                    state.Era - 1
                );
            }
        }
    }

    private void Unlock(State state, ModelRecord secret, int deviceEra)
    {
        foreach ((State recovered, Stage stage) in Explore(state, new DeviceOperation("A", Operation.Unlock, secret), deviceEra))
        {
            Add(recovered);
            if (
                stage.Due == RenewalTime.Now
                && _renewed.Add($"{state.Era} {deviceEra} {HoldingsOf(recovered).Shape(stage.Ring, stage.Opened)}")
            )
            {
                Explore(recovered, RenewalAfter(stage), deviceEra).ForEach(end => Add(end.State));
            }
        }
    }

    /// <summary>The device's name tells the new record from those that replace other records.</summary>
    private DeviceOperation RenewalAfter(Stage unlock) =>
        new($"A{NumberOf(unlock.Given!)}:", Operation.Renew, unlock.Given) { After = unlock };

    private int NumberOf(ModelRecord record) => _numbers.TryAdd(record, _numbers.Count) ? _numbers.Count - 1 : _numbers[record];

    /// <summary>Runs an operation with every fault, notes the promises that it breaks, and returns its ends.</summary>
    private List<(State State, Stage Stage)> Explore(State state, DeviceOperation operation, int deviceEra)
    {
        string how =
            $"{operation.Operation} with the secret {operation.Given!.Secret}{(deviceEra < state.Era ? " and the former set" : "")}";
        ClientModel client = deviceEra < state.Era ? _outdated[deviceEra] : _clients[deviceEra];
        Holdings before = HoldingsOf(state);
        List<(State State, Stage Stage)> ends = [];
        string? promise = null;
        Exploration found = new Explorer(_world, client).Run(state.Accounts, [operation], (accounts, stages) =>
        {
            State end = new(state.Era, [.. accounts.Select(_world.WithoutOldTombstones)], state, how);
            ends.Add((end, stages[0]));
            return promise = _promises[state.Era]
                .Broken(before, HoldingsOf(end), stages[0], deviceEra)
                .Except(Broken.Keys)
                .FirstOrDefault();
        });
        if (promise is null)
        {
            return ends;
        }

        // The explorer has stopped there. The next run goes past that promise.
        Broken[promise] = $"{Way(state)}\n  then {how}: {found.Broken}";
        return Explore(state, operation, deviceEra);
    }

    /// <summary>Every secret must recover. The newest one must also finish the renewal, unless it has a reason to wait.</summary>
    private void UnlockWithoutFaults(State state, int? silent)
    {
        ImmutableArray<ModelRecord> held = [.. HoldingsOf(state).Without(silent).Held];
        Promises runner = new(_world, _clients[state.Era]);
        string condition = silent is null ? "" : ", while a retired node is silent";
        foreach (ModelRecord secret in held.Reverse().DistinctBy(r => r.Secret))
        {
            (int[] accounts, Stage unlock) = runner.RunWithoutFaults(state.Accounts, new("A", Operation.Unlock, secret), silent: silent);
            (accounts, Stage last) =
                unlock.Due == RenewalTime.Now
                    ? runner.RunWithoutFaults(accounts, RenewalAfter(unlock), silent: silent)
                    : (accounts, unlock);
            State end = new(state.Era, accounts, state, $"an unlock without faults{condition}, whose rule says {unlock.Due}");
            if (unlock.Step != Step.Succeeded)
            {
                Note(Broken, RenewalPromises.SecretFails + condition, end);
            }
            else if (secret == held[^1] && !_promises[state.Era].IsFinished(HoldingsOf(end).Without(silent), last))
            {
                string? reason = ReasonToWait(HoldingsOf(end).Without(silent), unlock, silent);
                Note(reason is null ? Broken : Waits, reason ?? $"{RenewalPromises.NotFinished}{condition}: {unlock.Due}", end);
            }
        }
    }

    /// <summary>Why the device must not renew unasked; null if it should have done so.</summary>
    private string? ReasonToWait(Holdings holdings, Stage unlock, int? silent)
    {
        ModelRecord present = unlock.Given!;
        if (holdings.Held.Any(r => r.Key != present.Key))
        {
            return TwoKeys;
        }

        ModelRecord[] unproven = [.. holdings.Records.Except([present, .. present.KeptIn])];
        bool IsOneShort(ModelRecord record) => holdings.Copies(record) == _world.Threshold - 1;
        if (silent is { } node && unproven.Any(r => IsOneShort(r) && r.Header.TryGetIndex(_world.History.Ids[node], out _)))
        {
            return SilentCouldComplete;
        }

        ModelRecord[] settled = [.. unproven.Where(r => holdings.Settled(r) > 0)];
        return unlock.Due != RenewalTime.OnRequest ? null
            : settled.Any(r => r.Key != present.Key) ? GoneCouldCompleteKey
            : settled.Any(r => r.Secret != present.Secret) ? GoneCouldCompleteSecret
            : GoneCouldCompleteRenewal;
    }

    private void Note(Dictionary<string, string> notes, string what, State state)
    {
        if (!notes.ContainsKey(what))
        {
            notes[what] = Way(state);
        }
    }

    private string Way(State state)
    {
        IEnumerable<string> nodes =
            from node in Enumerable.Range(0, _world.Nodes)
            let standing = _world.History.StandingOf(state.Era, node)
            where standing != Standing.Unknown
            select $"{(standing == Standing.Present ? "" : standing)}{_world.Name(state.Accounts[node])}";
        return $"{(state.Parent is null ? "" : Way(state.Parent) + "\n")}  after {state.How}: {string.Join(' ', nodes)}";
    }

    private sealed record State(int Era, int[] Accounts, State? Parent, string How);
}
