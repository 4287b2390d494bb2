using System.Runtime.CompilerServices;
using System.Text;

namespace Custodian.Evidence.Proof;

/// <summary>A call of the real method: the words of its parameters before it, and those of its parameters and result after it.</summary>
internal sealed record Sample(ulong[][] Inputs, ulong[] Outputs)
{
    /// <summary>Reflection cannot pass a span. And z3 finds the multiple of one row in time, but not that of four.</summary>
    internal static bool Suits(Contract contract) =>
        contract.MultipleWords <= 1 && !Layout.Parameters(contract.Method).Any(parameter => parameter.Type.IsByRefLike);

    internal static Sample Take(MethodInfo method, string seed)
    {
        Parameter[] parameters = Layout.Parameters(method);
        ulong[][] inputs =
        [
            .. parameters.Select(p => Enumerable.Range(0, Layout.Words(p.Type)).Select(i => Draw($"{seed} {p.Name} {i}")).ToArray()),
        ];
        object[] values = [.. parameters.Zip(inputs, (parameter, words) => ValueOf(parameter.Type, words))];
        object[] instance = method.IsStatic ? [] : values[..1];
        object[] arguments = values[instance.Length..];
        object? result = method.Invoke(instance.SingleOrDefault(), arguments);
        return new(inputs, [.. instance.Concat(arguments).Append(result).SelectMany(WordsOf)]);
    }

    /// <summary>Half of the words are at the edges, where carries begin and end.</summary>
    private static ulong Draw(string seed)
    {
        byte[] hash = SHA256.HashData(Encoding.UTF8.GetBytes(seed));
        ulong[] edges = [0, 1, ulong.MaxValue - 1, ulong.MaxValue];
        return edges.Skip(hash[^1] % (2 * edges.Length)).FirstOrDefault(BitConverter.ToUInt64(hash));
    }

    private static object ValueOf(Type type, ulong[] words)
    {
        if (type == typeof(ulong))
        {
            return words[0];
        }

        object value = RuntimeHelpers.GetUninitializedObject(type);
        foreach ((FieldInfo field, ulong word) in Layout.Fields(type).Zip(words))
        {
            field.SetValue(value, word);
        }

        return value;
    }

    private static IEnumerable<ulong> WordsOf(object? value) =>
        value switch
        {
            null => [],
            ulong word => [word],
            _ => Layout.Fields(value.GetType()).Select(field => (ulong)field.GetValue(value)!),
        };
}
