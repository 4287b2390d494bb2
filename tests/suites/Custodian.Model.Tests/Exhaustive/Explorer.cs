using System.Collections.Immutable;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>An operation that a device runs.</summary>
internal sealed record DeviceOperation(string Device, Operation Operation, ModelRecord? Given = null)
{
    /// <summary>For a renewal: the end of the unlock that found it due.</summary>
    internal Stage? After { get; init; }

    /// <summary>The secret of a record that it makes. By default the device's own.</summary>
    internal string NewSecret { get; init; } =
        Operation is Operation.NewKey or Operation.Renew ? Given!.Secret : ClientModel.LetterOf(Device);
}

/// <summary>The result of an exploration.</summary>
/// <param name="States">The number of states that were reached.</param>
/// <param name="Steps">The number of steps between them.</param>
/// <param name="Broken">The broken promise with the steps that led to it; null if none is broken.</param>
/// <param name="Ends">How devices that did not die ended, and how many different last rounds led there.</param>
/// <param name="Calls">The calls that were made, with the step in which each was made.</param>
internal sealed record Exploration(
    int States,
    long Steps,
    string? Broken,
    IReadOnlyDictionary<string, int> Ends,
    IReadOnlySet<string> Calls
);

/// <summary>
/// Explores every state into which clients can bring a set of nodes. It tries all orders of their calls at every node. Each call is done,
/// or its answer is lost, or it never arrives. This covers nodes that die: a node that dies before its commit has not received the call,
/// and one that dies after it has lost the answer. A client can die in any round, after any of the round's calls. A clock that jumps can
/// make a PENDING record old or young at any time, so a Deposit that would displace one is tried both ways.
/// </summary>
/// <remarks>
/// <para>The nodes that stay in every set are interchangeable. So a state consists of the devices' steps, the multiset of those nodes'
/// accounts with the devices' knowledge of them, and the same for each other node.</para>
/// <para>Calls at different nodes commute, so one order stands for all of them (Godefroid, Partial-Order Methods for the Verification of
/// Concurrent Systems, 1996: persistent sets). If both devices have a call for the same node, the explorer tries both calls at that node.
/// Otherwise it tries one call of each device, at different nodes. The postponed calls cannot interfere: they go to other nodes, and no
/// device starts its next round before the chosen call has ended. So the explorer reaches every state in which all devices have
/// ended.</para>
/// <para>These end states cover every instant. Take the nodes' accounts at some instant, and let each running client die there, after the
/// calls that it has completed. That is an end state with the same accounts. So the promises are checked in end states only.</para>
/// <para>The largest searches take hundreds of millions of steps. So a step only looks numbers up, and allocates nothing.</para>
/// </remarks>
internal sealed class Explorer(World world, ClientModel client)
{
    private const int Bits = Interned.Bits;
    private const uint Mask = (1 << Bits) - 1;

    private readonly int _alike = world.History.UnchangedNodes;
    private readonly PossibleOutcomes _possible = new(world, client);
    private readonly Interned<Stage> _stages = new(s => s.Key);
    private readonly Interned<Memory> _memories = new(m => m.Key);
    private readonly Dictionary<Local, int> _localNumbers = [];
    private readonly List<Local> _locals = [];

    /// <summary>For each local, a bit for each device that still has a call for that node.</summary>
    private readonly List<int> _pending = [];
    private readonly HashSet<UInt128> _seen = [];
    private readonly List<(UInt128 State, int Parent, string? Told)> _states = [];
    private readonly Dictionary<string, int> _ends = [];
    private readonly HashSet<string> _calls = [];
    private readonly Dictionary<(int Local, int Device, int Stage), Outcome[]> _outcomes = [];
    private readonly Dictionary<UInt128, ClientOutcome[]> _advanced = [];
    private long _steps;

    /// <summary>
    /// Whether every call is tried in every state, and the promises are checked in every state. This verifies the shortcuts.
    /// </summary>
    internal bool IsPlain { get; init; }

    /// <summary>
    /// Runs the operations from these accounts of the nodes. <paramref name="broken"/> returns the promise that a state breaks, or null.
    /// </summary>
    internal Exploration Run(int[] accounts, DeviceOperation[] deviceOperations, Func<int[], Stage[], string?> broken)
    {
        Assert.True((deviceOperations.Length + world.Nodes) * Bits <= 128, "more devices and nodes than a state has room for");
        Begin(accounts, deviceOperations);
        (int[] stages, int[] locals) = (new int[deviceOperations.Length], new int[world.Nodes]);
        Predicate<int> isEnded = stage => _stages[stage].IsEnded;
        for (int i = 0; i < _states.Count; i++)
        {
            Unpack(_states[i].State, stages, locals);
            if ((IsPlain || Array.TrueForAll(stages, isEnded)) && broken(AccountsOf(locals), StagesOf(stages)) is { } promise)
            {
                return new Exploration(_states.Count, _steps, $"{promise}\n{Trace(i, deviceOperations.Length)}", _ends, _calls);
            }

            Expand(i, stages, locals);
        }

        return new Exploration(_states.Count, _steps, null, _ends, _calls);
    }

    private void Begin(int[] accounts, DeviceOperation[] deviceOperations)
    {
        (Stage Stage, Memory[] At)[] begun = [.. deviceOperations.Select(client.Begin)];
        int[] memories = [.. begun.Select(b => _memories.Number(b.At[0])), _memories.Number(Memory.Nothing)];
        int[] locals = [.. accounts.Select(account => Number(new Local(account, memories[0], memories[1])))];
        List<(int[] Stages, int[] Locals)> roots = [([.. begun.Select(b => _stages.Number(b.Stage))], locals)];
        foreach (int device in Enumerable.Range(0, deviceOperations.Length))
        {
            ClientOutcome[] outcomes = ClientOutcomes(begun[device].Stage, begun[device].At);
            roots =
            [
                .. roots.SelectMany(
                    _ => outcomes,
                    (root, outcome) =>
                    {
                        (int[] Stages, int[] Locals) next = ([.. root.Stages], [.. root.Locals]);
                        Apply(outcome, device, next.Stages, next.Locals);
                        return next;
                    }
                ),
            ];
        }

        roots.ForEach(r => Add(Pack(r.Stages, r.Locals), -1, null));
    }

    private int[] AccountsOf(int[] locals) => Array.ConvertAll(locals, local => _locals[local].Account);

    private Stage[] StagesOf(int[] stages) => Array.ConvertAll(stages, stage => _stages[stage]);

    /// <summary>Tries the next calls; the remarks of the class say which.</summary>
    private void Expand(int from, int[] stages, int[] locals)
    {
        int shared = FirstPending(locals, devices: 0b11);
        for (int device = 0; device < stages.Length; device++)
        {
            int chosen = shared >= 0 ? shared : FirstPending(locals, 1 << device);
            for (int node = 0; node < locals.Length; node++)
            {
                bool isTried = IsPlain
                    ? (node == 0 || node >= _alike || locals[node] != locals[node - 1]) && IsPending(locals[node], 1 << device)
                    : node == chosen;
                foreach (Outcome outcome in isTried ? Outcomes(locals[node], device, stages[device]) : [])
                {
                    Step(from, stages, locals, device, node, outcome);
                }
            }
        }
    }

    /// <summary>The first node for which all these devices have a call, or -1.</summary>
    private int FirstPending(ReadOnlySpan<int> locals, int devices)
    {
        for (int node = 0; node < locals.Length; node++)
        {
            if (IsPending(locals[node], devices))
            {
                return node;
            }
        }

        return -1;
    }

    private bool IsPending(int local, int devices) => (_pending[local] & devices) == devices;

    private void Step(int from, int[] stages, int[] locals, int device, int node, Outcome outcome)
    {
        _steps++;
        Span<int> called = stackalloc int[locals.Length];
        locals.CopyTo(called);
        called[node] = outcome.Local;
        if (FirstPending(called, 1 << device) >= 0)
        {
            Add(Pack(stages, called), from, outcome.Told);
            return;
        }

        Span<int> nextStages = stackalloc int[stages.Length];
        Span<int> nextLocals = stackalloc int[locals.Length];
        stages.CopyTo(nextStages);
        foreach (ClientOutcome advanced in Advance(stages[device], called, device))
        {
            called.CopyTo(nextLocals);
            Apply(advanced, device, nextStages, nextLocals);
            Add(Pack(nextStages, nextLocals), from, outcome.Told);
        }
    }

    /// <summary>Puts a device's decision into a state.</summary>
    private void Apply(ClientOutcome outcome, int device, Span<int> stages, Span<int> locals)
    {
        stages[device] = outcome.Stage;
        for (int i = 0; i < locals.Length; i++)
        {
            Local local = _locals[locals[i]];
            locals[i] = Number(local.With(local.Account, device, outcome.Memories[i]));
        }
    }

    /// <summary>The client's decisions after a round, and the possible outcomes of its next round.</summary>
    private ClientOutcome[] Advance(int stage, ReadOnlySpan<int> locals, int device)
    {
        UInt128 key = (uint)stage;
        foreach (int local in locals)
        {
            key = (key << Bits) | (uint)_locals[local].Of(device);
        }

        if (!_advanced.TryGetValue(key, out ClientOutcome[]? advanced))
        {
            _advanced[key] = advanced = Decide(_stages[stage], locals.ToArray(), device);
        }

        return advanced;
    }

    private ClientOutcome[] Decide(Stage stage, int[] locals, int device)
    {
        (Stage next, Memory[] at) = client.Advance(stage, [.. locals.Select(local => _memories[_locals[local].Of(device)])]);
        if (next.IsEnded && !stage.IsCrashing)
        {
            string end = $"{next.Device} {next.Step}";
            _ends[end] = _ends.GetValueOrDefault(end) + 1;
        }

        return ClientOutcomes(next, at);
    }

    private ClientOutcome[] ClientOutcomes(Stage stage, Memory[] at) =>
        [
            .. PossibleOutcomes
                .ClientOutcomes(stage, at)
                .Select(f => new ClientOutcome(_stages.Number(f.Stage), [.. f.At.Select(_memories.Number)])),
        ];

    /// <summary>The possible outcomes of a device's next call at a node.</summary>
    private Outcome[] Outcomes(int local, int device, int stage)
    {
        if (!_outcomes.TryGetValue((local, device, stage), out Outcome[]? outcomes))
        {
            _outcomes[(local, device, stage)] = outcomes = Call(_locals[local], device, _stages[stage]);
        }

        return outcomes;
    }

    private Outcome[] Call(Local local, int device, Stage stage)
    {
        Memory memory = _memories[local.Of(device)];
        _calls.Add($"{stage.Step} {memory.Todo[0].Kind}");
        return
        [
            .. _possible
                .Of(local.Account, memory, stage)
                .Select(c => new Outcome(Number(local.With(c.Account, device, _memories.Number(c.Memory))), c.Told)),
        ];
    }

    private void Add(UInt128 state, int parent, string? told)
    {
        if (_seen.Add(state))
        {
            _states.Add((state, parent, told));
        }
    }

    /// <summary>Locals get the same number if they differ only in charges that no device can confirm any more.</summary>
    private int Number(Local exact)
    {
        if (_localNumbers.TryGetValue(exact, out int number))
        {
            return number;
        }

        (Memory first, Memory second) = (_memories[exact.First], _memories[exact.Second]);
        Local local = exact with { Account = world.Forget(exact.Account, !first.Claims, !second.Claims) };
        if (!_localNumbers.TryGetValue(local, out number))
        {
            _localNumbers[local] = number = _locals.Count;
            _locals.Add(local);
            _pending.Add((first.Todo.IsEmpty ? 0 : 0b01) | (second.Todo.IsEmpty ? 0 : 0b10));
            Interned.RequireRoom(number);
        }

        return _localNumbers[exact] = number;
    }

    /// <summary>The stages come first. They are numbered from 1, because 0 marks an empty place. Sorts the nodes that are alike.</summary>
    private UInt128 Pack(ReadOnlySpan<int> stages, Span<int> locals)
    {
        locals[.._alike].Sort();
        UInt128 packed = 0;
        foreach (int stage in stages)
        {
            packed = (packed << Bits) | (uint)(stage + 1);
        }

        foreach (int local in locals)
        {
            packed = (packed << Bits) | (uint)local;
        }

        return packed;
    }

    private static void Unpack(UInt128 packed, int[] stages, int[] locals)
    {
        for (int i = locals.Length - 1; i >= 0; i--, packed >>= Bits)
        {
            locals[i] = (int)(packed & Mask);
        }

        for (int i = stages.Length - 1; i >= 0; i--, packed >>= Bits)
        {
            stages[i] = (int)(packed & Mask) - 1;
        }
    }

    private string Trace(int state, int devices)
    {
        List<string> lines = [$"  leaves {Words(state, devices)}"];
        for (int i = state; _states[i].Parent >= 0; i = _states[i].Parent)
        {
            lines.Add($"  {_states[i].Told}");
        }

        lines.Reverse();
        return string.Join('\n', lines.Select((line, i) => i < lines.Count - 1 ? $"{i + 1, 3}{line}" : $"   {line}"));
    }

    private string Words(int state, int devices)
    {
        (int[] stages, int[] locals) = (new int[devices], new int[world.Nodes]);
        Unpack(_states[state].State, stages, locals);
        return string.Join(' ', locals.Select(l => world.Name(_locals[l].Account)))
            + "; "
            + string.Join(", ", stages.Select(s => _stages[s]).Select(s => $"{s.Device} ({s.Operation}) {s.Step}"));
    }

    private sealed record Outcome(int Local, string Told);

    private sealed record ClientOutcome(int Stage, int[] Memories);

    /// <summary>One node: its account, and each device's knowledge of it.</summary>
    private readonly record struct Local(int Account, int First, int Second)
    {
        internal int Of(int device) => device == 0 ? First : Second;

        internal Local With(int account, int device, int memory) =>
            device == 0 ? new Local(account, memory, Second) : new Local(account, First, memory);
    }
}
