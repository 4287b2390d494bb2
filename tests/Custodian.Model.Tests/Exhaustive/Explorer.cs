using System.Collections.Immutable;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>An operation that a device runs.</summary>
internal sealed record DeviceOperation(string Device, Operation Operation, ModelRecord? Given = null)
{
    /// <summary>The secret of a record that it makes. By default the device's own.</summary>
    internal string NewSecret { get; init; } = Operation == Operation.NewKey ? Given!.Secret : ClientModel.LetterOf(Device);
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
/// <para>Nodes are interchangeable. So a state consists of the devices' steps, and the multiset of the nodes' accounts with the devices'
/// knowledge of them.</para>
/// <para>Calls at different nodes commute, so one order stands for all of them (Godefroid, Partial-Order Methods for the Verification of
/// Concurrent Systems, 1996: persistent sets). If both devices have a call for the same node, the explorer tries both calls at that node.
/// Otherwise it tries one call of each device, at different nodes. The postponed calls cannot interfere: they go to other nodes, and no
/// device starts its next round before the chosen call has ended. So the explorer reaches every state in which all devices have
/// ended.</para>
/// <para>These end states cover every instant. Take the nodes' accounts at some instant, and let each running client die there, after the
/// calls that it has completed. That is an end state with the same accounts. So the promises are checked in end states only.</para>
/// </remarks>
internal sealed class Explorer(World world, ClientModel client)
{
    private const int Bits = Interned.Bits;

    private readonly PossibleOutcomes _possible = new(world, client);
    private readonly Interned<Stage> _stages = new(s => s.Key);
    private readonly Interned<Memory> _memories = new(m => m.Key);
    private readonly Dictionary<Local, int> _localNumbers = [];
    private readonly List<Local> _locals = [];
    private readonly HashSet<UInt128> _seen = [];
    private readonly List<(UInt128 State, int Parent, string? Told)> _states = [];
    private readonly Dictionary<string, int> _ends = [];
    private readonly HashSet<string> _calls = [];
    private readonly Dictionary<(int Local, int Device, int Stage), Outcome[]> _outcomes = [];
    private readonly Dictionary<(int Stage, UInt128 Memories), ClientOutcome[]> _advanced = [];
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
        Begin(accounts, deviceOperations);
        for (int i = 0; i < _states.Count; i++)
        {
            (int[] stages, int[] locals) = Unpack(_states[i].State, deviceOperations.Length);
            bool isAsked = IsPlain || Array.TrueForAll(stages, s => _stages[s].IsEnded);
            if (isAsked && broken([.. locals.Select(l => _locals[l].Account)], [.. stages.Select(s => _stages[s])]) is { } promise)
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
            roots = [.. roots.SelectMany(_ => outcomes, (root, outcome) => After(root.Stages, root.Locals, device, outcome))];
        }

        roots.ForEach(r => Add(Pack(r.Stages, r.Locals), -1, null));
    }

    private void Expand(int from, int[] stages, int[] locals)
    {
        foreach ((int device, int node) in IsPlain ? Pending(stages, locals) : Persistent(stages, locals))
        {
            foreach (Outcome outcome in Outcomes(locals[node], device, stages[device]))
            {
                Step(from, stages, locals, device, node, outcome);
            }
        }
    }

    private IEnumerable<(int Device, int Node)> Pending(int[] stages, int[] locals) =>
        from device in Enumerable.Range(0, stages.Length)
        from node in Enumerable.Range(0, locals.Length)
        where (node == 0 || locals[node] != locals[node - 1]) && IsPending(locals[node], device)
        select (device, node);

    /// <summary>The calls to try now; see the remarks of the class.</summary>
    private IEnumerable<(int Device, int Node)> Persistent(int[] stages, int[] locals)
    {
        int shared = stages.Length > 1 ? Array.FindIndex(locals, l => IsPending(l, 0) && IsPending(l, 1)) : -1;
        for (int device = 0; device < stages.Length; device++)
        {
            int node = shared >= 0 ? shared : FirstPending(locals, device);
            if (node >= 0)
            {
                yield return (device, node);
            }
        }
    }

    private int FirstPending(int[] locals, int device) => Array.FindIndex(locals, l => IsPending(l, device));

    private bool IsPending(int local, int device) => !_memories[_locals[local].Of(device)].Todo.IsEmpty;

    private void Step(int from, int[] stages, int[] locals, int device, int node, Outcome outcome)
    {
        _steps++;
        int[] next = [.. locals];
        next[node] = Number(_locals[next[node]].With(outcome.Account, device, outcome.Memory));
        if (FirstPending(next, device) >= 0)
        {
            Add(Pack([.. stages], next), from, outcome.Told);
            return;
        }

        foreach (ClientOutcome advanced in Advance(stages[device], Array.ConvertAll(next, l => _locals[l].Of(device))))
        {
            (int[] nextStages, int[] nextLocals) = After(stages, next, device, advanced);
            Add(Pack(nextStages, nextLocals), from, outcome.Told);
        }
    }

    private (int[] Stages, int[] Locals) After(int[] stages, int[] locals, int device, ClientOutcome outcome)
    {
        int[] nextStages = [.. stages];
        nextStages[device] = outcome.Stage;
        int[] nextLocals = new int[locals.Length];
        for (int i = 0; i < locals.Length; i++)
        {
            Local local = _locals[locals[i]];
            nextLocals[i] = Number(local.With(local.Account, device, outcome.Memories[i]));
        }

        return (nextStages, nextLocals);
    }

    /// <summary>The client's decisions after a round, and the possible outcomes of its next round.</summary>
    private ClientOutcome[] Advance(int stage, int[] memories)
    {
        UInt128 key = 0;
        Array.ForEach(memories, m => key = (key << Bits) | (UInt128)(uint)m);
        if (!_advanced.TryGetValue((stage, key), out ClientOutcome[]? advanced))
        {
            (Stage next, Memory[] at) = client.Advance(_stages[stage], [.. memories.Select(m => _memories[m])]);
            if (next.IsEnded && !_stages[stage].IsCrashing)
            {
                string end = $"{next.Device} {next.Step}";
                _ends[end] = _ends.GetValueOrDefault(end) + 1;
            }

            _advanced[(stage, key)] = advanced = ClientOutcomes(next, at);
        }

        return advanced;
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
            (int account, Memory memory) = (_locals[local].Account, _memories[_locals[local].Of(device)]);
            _calls.Add($"{_stages[stage].Step} {memory.Todo[0].Kind}");
            _outcomes[(local, device, stage)] = outcomes = [
                .. _possible.Of(account, memory, _stages[stage]).Select(c => new Outcome(c.Account, _memories.Number(c.Memory), c.Told)),
            ];
        }

        return outcomes;
    }

    private void Add(UInt128 state, int parent, string? told)
    {
        if (_seen.Add(state))
        {
            _states.Add((state, parent, told));
        }
    }

    private int Number(Local place)
    {
        Local local = place with { Account = world.Forget(place.Account, !_memories[place.First].Claims, !_memories[place.Second].Claims) };
        if (!_localNumbers.TryGetValue(local, out int number))
        {
            _localNumbers[local] = number = _locals.Count;
            _locals.Add(local);
            Interned.RequireRoom(number);
        }

        return number;
    }

    /// <summary>The stages come first. They are numbered from 1, because 0 marks an empty place.</summary>
    private static UInt128 Pack(int[] stages, int[] locals)
    {
        Array.Sort(locals);
        UInt128 packed = 0;
        Array.ForEach(stages, s => packed = (packed << Bits) | (UInt128)(uint)(s + 1));
        Array.ForEach(locals, l => packed = (packed << Bits) | (UInt128)(uint)l);
        return packed;
    }

    private (int[] Stages, int[] Locals) Unpack(UInt128 packed, int devices)
    {
        int[] numbers = new int[devices + world.Nodes];
        for (int i = numbers.Length - 1; i >= 0; i--, packed >>= Bits)
        {
            numbers[i] = (int)(packed & ((1 << Bits) - 1));
        }

        return ([.. numbers[..devices].Select(n => n - 1)], numbers[devices..]);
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
        (int[] stages, int[] locals) = Unpack(_states[state].State, devices);
        return string.Join(' ', locals.Select(l => world.Name(_locals[l].Account)))
            + "; "
            + string.Join(", ", stages.Select(s => _stages[s]).Select(s => $"{s.Device} ({s.Operation}) {s.Step}"));
    }

    private sealed record Outcome(int Account, int Memory, string Told);

    private sealed record ClientOutcome(int Stage, int[] Memories);

    /// <summary>One node: its account, and each device's knowledge of it.</summary>
    private readonly record struct Local(int Account, int First, int Second)
    {
        internal int Of(int device) => device == 0 ? First : Second;

        internal Local With(int account, int device, int memory) =>
            device == 0 ? new Local(account, memory, Second) : new Local(account, First, memory);
    }
}
