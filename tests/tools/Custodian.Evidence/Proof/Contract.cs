namespace Custodian.Evidence.Proof;

/// <summary>If a call meets <see cref="Requires"/>, it meets <see cref="Ensures"/>. The proofs of the callers rely on that.</summary>
internal sealed record Contract(MethodInfo Method)
{
    /// <summary>The theory of the proof. Without one, the contract is an assumption.</summary>
    internal Theory? ProvenIn { get; init; } = Theory.Integers;

    internal Func<Call, Term> Requires { get; init; } = _ => Term.True;

    internal required Func<Call, Term> Ensures { get; init; }

    /// <summary>The output that is a carry, if there is one.</summary>
    internal string? Carry { get; init; }

    /// <summary>A callee whose result does not matter to this contract. The proof takes any result, which spares z3 a search.</summary>
    internal string? Ignores { get; init; }

    /// <summary>The length of <see cref="Call.Multiple"/>, in words.</summary>
    internal int MultipleWords { get; init; }
}

/// <summary>
/// The words of each parameter before and after a call, by its name in the source. "this" and "result" are names, too. Several names
/// stand for one number, with the lowest word first.
/// </summary>
internal sealed record Call(Script Script, Dictionary<string, Term[]> Inputs, Dictionary<string, Term[]> Outputs, Term[] MultipleWords)
{
    /// <summary>The m in "there is an m such that". A caller knows only its length. The proof must name one.</summary>
    internal Term Multiple => Term.Number(MultipleWords);

    internal Term Result => After("result");

    internal Term this[params string[] names] => Term.Number(names.SelectMany(name => Inputs[name]));

    internal Term After(params string[] names) => Term.Number(names.SelectMany(name => Outputs[name]));

    internal Term Product(string a, string b) => Script.Product(Inputs[a], Inputs[b]);
}
