namespace Custodian.Evidence.Proof;

/// <summary>
/// One call of the method whose contract is to be proven. A callee with a contract is replaced by that contract, and its precondition
/// becomes part of the claim. Every other callee is interpreted.
/// </summary>
internal sealed class Execution
{
    private readonly Contract _contract;
    private readonly IReadOnlyList<Contract> _known;
    private readonly int? _droppedCarry;
    private readonly Script _script;
    private readonly List<Term> _preconditions = [];

    // The guess for Call.Multiple: the results of "mul" and the callees' multiples, in their order. A wrong guess only fails the proof.
    private readonly List<Term> _multiple = [];
    private readonly Call _call;

    /// <param name="known">The contracts that the proof may rely on.</param>
    /// <param name="inputs">The words of each parameter. Without them, the call has any inputs.</param>
    /// <param name="droppedCarry">This one of the <see cref="Carries"/> becomes zero, as if the code had left it out.</param>
    internal Execution(Contract contract, IReadOnlyList<Contract> known, ulong[][]? inputs = null, int? droppedCarry = null)
    {
        (_contract, _known, _droppedCarry, _script) = (contract, known, droppedCarry, new Script(contract.ProvenIn!));
        Parameter[] parameters = Layout.Parameters(contract.Method);
        Memory<Term>[] arguments = inputs is null
            ? [.. parameters.Select(parameter => _script.AnyWords(Layout.Words(parameter.Type)))]
            : [.. inputs.Select(words => words.Select(word => (Term)word).ToArray())];

        Dictionary<string, Term[]> before = ByName(parameters, arguments);
        Term[] result = new Interpreter(this, contract.Method, arguments).Run();
        Dictionary<string, Term[]> after = ByName(parameters, arguments);
        after["result"] = result;
        Require(parameters.All(p => p.IsOutput || before[p.Name].SequenceEqual(after[p.Name])), "writes to an input");
        Require(_multiple.Count == contract.MultipleWords, "has a multiple of another length");
        _call = new Call(_script, before, after, [.. _multiple]);
    }

    /// <summary>How many carries the callees have returned.</summary>
    internal int Carries { get; private set; }

    /// <summary>Asks whether any call meets the precondition. If none did, the contract would hold for no reason.</summary>
    internal string AnyCall() => _script.Question(_contract.Requires(_call));

    /// <summary>Asks for a call that meets the precondition, but breaks the contract or the precondition of a callee.</summary>
    internal string Counterexample() =>
        _script.Question(_contract.Requires(_call) & !Term.All([.. _preconditions, _contract.Ensures(_call)]));

    /// <summary>Asks whether the call can leave these words in its parameters, and then in its result.</summary>
    internal string EndsWith(IEnumerable<ulong> words)
    {
        IEnumerable<string> names = Layout.Parameters(_contract.Method).Select(parameter => parameter.Name).Append("result");
        return _script.Question(Term.All(names.SelectMany(name => _call.Outputs[name]).Zip(words, (term, word) => term.Is(word))));
    }

    internal Term Compute(string instruction, params Term[] operands)
    {
        Term value = _script.Name(Term.Apply($"il.{instruction}", operands));
        if (instruction == "mul")
        {
            _multiple.Add(value);
        }

        return value;
    }

    internal Term[] Call(MethodBase callee, Memory<Term>[] arguments)
    {
        Contract? known = _known.FirstOrDefault(contract => contract.Method == callee);
        if (known is null)
        {
            return new Interpreter(this, callee, arguments).Run();
        }

        return Apply(callee.Name == _contract.Ignores ? new(known.Method) { Ensures = _ => Term.True } : known, arguments);
    }

    private Term[] Apply(Contract callee, Memory<Term>[] arguments)
    {
        Parameter[] parameters = Layout.Parameters(callee.Method);
        Dictionary<string, Term[]> outputs = new() { ["result"] = _script.AnyWords(Layout.Words(callee.Method.ReturnType)) };
        foreach (Parameter output in parameters.Where(parameter => parameter.IsOutput))
        {
            outputs[output.Name] = _script.AnyWords(Layout.Words(output.Type));
        }

        Call call = new(_script, ByName(parameters, arguments), outputs, _script.AnyWords(callee.MultipleWords));
        _multiple.AddRange(call.MultipleWords);
        _preconditions.Add(callee.Requires(call));

        // Without its condition, this fact could rule out the very calls that break the precondition.
        _script.Assume(!callee.Requires(call) | callee.Ensures(call));
        if (callee.Carry is not null && Carries++ == _droppedCarry)
        {
            outputs[callee.Carry] = [0];
        }

        foreach ((Parameter output, Memory<Term> address) in parameters.Zip(arguments).Where(pair => pair.First.IsOutput))
        {
            // The callee's proof gave each parameter memory of its own.
            Require(arguments.Count(other => other.Span.Overlaps(address.Span)) == 1, "passes an output twice");
            outputs[output.Name].CopyTo(address);
        }

        return outputs["result"];
    }

    private static Dictionary<string, Term[]> ByName(Parameter[] parameters, Memory<Term>[] arguments) =>
        parameters.Zip(arguments).ToDictionary(pair => pair.First.Name, pair => pair.Second.ToArray());

    private void Require(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw new NotSupportedException($"{_contract.Method.Name} {otherwise}");
        }
    }
}
