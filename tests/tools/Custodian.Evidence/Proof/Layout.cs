namespace Custodian.Evidence.Proof;

/// <summary>Every value is a row of 64-bit words: a ulong has one, and a struct has one for each field.</summary>
internal static class Layout
{
    internal static int Words(Type type)
    {
        if (type == typeof(void))
        {
            return 0;
        }

        if (type == typeof(ReadOnlySpan<byte>))
        {
            return 4;
        }

        return type == typeof(ulong) ? 1 : Fields(type).Length;
    }

    internal static FieldInfo[] Fields(Type type)
    {
        FieldInfo[] fields = type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic);
        return type.IsValueType && fields.All(field => field.FieldType == typeof(ulong))
            ? [.. fields.OrderBy(field => field.MetadataToken)]
            : throw new NotSupportedException($"the proof does not know the type {type}");
    }

    internal static Parameter[] Parameters(MethodBase method)
    {
        IEnumerable<Parameter> declared = method
            .GetParameters()
            .Select(p => new Parameter(p.Name!, p.ParameterType.GetElementType() ?? p.ParameterType, p.ParameterType.IsByRef && !p.IsIn));
        return method.IsStatic ? [.. declared] : [new("this", method.DeclaringType!, IsOutput: false), .. declared];
    }
}

/// <summary>A parameter. Those with ref or out are outputs.</summary>
internal sealed record Parameter(string Name, Type Type, bool IsOutput);
