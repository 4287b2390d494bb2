namespace Custodian.Evidence.Proof;

/// <summary>
/// Runs the IL of one method on terms. It refuses every instruction that is not listed here, and so every branch. On its stack, an address
/// is the memory of a variable, a value is a copy that nothing writes to, and a 32-bit constant is an int.
/// </summary>
internal sealed class Interpreter(Execution execution, MethodBase method, Memory<Term>[] arguments)
{
    private readonly Stack<object> _stack = [];
    private readonly Type[] _typeArguments = method.DeclaringType!.GenericTypeArguments;
    private readonly Memory<Term>[] _locals = [.. method.GetMethodBody()!.LocalVariables.Select(local => Unwritten(local.LocalType))];
    private Type? _constraint;

    /// <summary>Returns the words of the result.</summary>
    internal Term[] Run()
    {
        foreach (Instruction instruction in Instruction.Of(method).TakeWhile(instruction => instruction.Name != "ret"))
        {
            Step(instruction.Name, instruction.Operand);
        }

        return _stack.Count == 0 ? [] : Pop().ToArray();
    }

    // A term that uses one of these words before it is written fails on null.
    private static Memory<Term> Unwritten(Type type) => new Term[Layout.Words(type)];

    private void Step(string name, long operand)
    {
        switch (name)
        {
            case "stloc":
                Pop().CopyTo(_locals[operand]);
                break;
            case "stind.i8":
                Pop().CopyTo(Pop());
                break;
            case "stfld":
                Pop().CopyTo(Field(Pop(), operand));
                break;
            case "initobj":
                Pop().Span.Fill(0);
                break;
            case "pop":
                _stack.Pop();
                break;
            case "constrained.":
                _constraint = method.Module.ResolveType((int)operand, _typeArguments, null);
                break;
            case "call":
                Call(Callee(operand));
                break;
            default:
                _stack.Push(Evaluate(name, operand));
                break;
        }
    }

    private object Evaluate(string name, long operand) =>
        name switch
        {
            "ldarg" => arguments[operand],
            "ldloca" => _locals[operand],
            "ldloc" => Copy(_locals[operand]),
            "ldind.i8" => Copy(Pop()),
            "ldfld" => Copy(Field(Pop(), operand)),
            "dup" => _stack.Peek(),
            "ldc.i4" => (int)operand,
            "ldc.i8" => Word(unchecked((ulong)operand)),
            "conv.i8" => Word(unchecked((ulong)(long)(int)_stack.Pop())),
            "conv.u8" => Word(unchecked((ulong)(uint)(int)_stack.Pop())),
            "not" => Word(execution.Compute(name, Pop().Span[0])),
            "add" or "sub" or "mul" or "and" or "or" or "xor" => Binary(name, Pop().Span[0]),
            "shr.un" when _stack.Pop() is int count and >= 0 and < 64 => Binary(name, (ulong)count),
            "newobj" => Construct(Callee(operand)),
            _ => throw new NotSupportedException($"{method.Name} has the instruction {name}, which the proof does not know"),
        };

    private Memory<Term> Pop() => (Memory<Term>)_stack.Pop();

    private Memory<Term>[] Pop(int count) => [.. Enumerable.Range(0, count).Select(_ => Pop()).Reverse()];

    private static Memory<Term> Copy(ReadOnlyMemory<Term> words) => words.ToArray();

    private static Memory<Term> Word(Term word) => new[] { word };

    private Memory<Term> Binary(string name, Term right) => Word(execution.Compute(name, Pop().Span[0], right));

    private Memory<Term> Field(Memory<Term> owner, long token)
    {
        FieldInfo named = method.Module.ResolveField((int)token, _typeArguments, null)!;
        return owner.Slice(Array.FindIndex(Layout.Fields(named.DeclaringType!), field => field.Name == named.Name), 1);
    }

    /// <summary>After the prefix "constrained.", the token names a member of IModulus, and the modulus implements it.</summary>
    private MethodBase Callee(long token)
    {
        MethodBase named = method.Module.ResolveMethod((int)token, _typeArguments, null)!;
        InterfaceMapping? map = _constraint?.GetInterfaceMap(named.DeclaringType!);
        _constraint = null;
        return map is { } found ? found.TargetMethods[Array.IndexOf(found.InterfaceMethods, named)] : named;
    }

    private void Call(MethodBase callee)
    {
        Term[] result = execution.Call(callee, Pop(Layout.Parameters(callee).Length));
        if (result.Length > 0)
        {
            _stack.Push(result.AsMemory());
        }
    }

    private Memory<Term> Construct(MethodBase constructor)
    {
        Memory<Term> value = Unwritten(constructor.DeclaringType!);
        execution.Call(constructor, [value, .. Pop(constructor.GetParameters().Length)]);
        return value;
    }
}
