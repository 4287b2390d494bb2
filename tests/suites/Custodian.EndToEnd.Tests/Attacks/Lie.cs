using Google.Protobuf.Reflection;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>The way in which a field of an answer is false.</summary>
public enum Falsehood
{
    /// <summary>The field is left out, so it reads as zero or empty. A list loses all elements.</summary>
    Missing,

    /// <summary>One bit is flipped.</summary>
    BitFlipped,

    /// <summary>Bytes get one byte more, a number grows by one, and a list repeats its first element.</summary>
    OneTooMany,

    /// <summary>All bits are set. A text becomes long and strange.</summary>
    Highest,

    /// <summary>The value from another node's answer, or from the answer about another user.</summary>
    Anothers,
}

/// <summary>
/// One lie: a field of an answer, and the way in which it is false. Fields are found by reflection, so new fields are covered, too.
/// </summary>
/// <param name="Method">The method whose answer is false.</param>
/// <param name="Path">The path of field names to the false field.</param>
/// <param name="Falsehood">The way in which it is false.</param>
internal sealed record Lie(CustodyMethod Method, string Path, Falsehood Falsehood)
{
    private static readonly Dictionary<CustodyMethod, MessageDescriptor> Answers = new()
    {
        [CustodyMethod.Prepare] = Wire.PrepareResponse.Descriptor,
        [CustodyMethod.Deposit] = Wire.DepositResponse.Descriptor,
        [CustodyMethod.Activate] = Wire.ActivateResponse.Descriptor,
        [CustodyMethod.Describe] = Wire.DescribeResponse.Descriptor,
        [CustodyMethod.Evaluate] = Wire.EvaluateResponse.Descriptor,
        [CustodyMethod.Confirm] = Wire.ConfirmResponse.Descriptor,
        [CustodyMethod.Retire] = Wire.RetireResponse.Descriptor,
        [CustodyMethod.Delete] = Wire.DeleteResponse.Descriptor,
    };

    /// <summary>Every possible lie in the answer of a method.</summary>
    internal static IEnumerable<Lie> In(CustodyMethod method) =>
        from path in Paths(Answers[method], "")
        from falsehood in Enum.GetValues<Falsehood>()
        select new Lie(method, path, falsehood);

    /// <summary>The possible lies for each field, in random order.</summary>
    internal static IEnumerable<(string Path, IReadOnlyList<Lie> Lies)> ByField(CustodyMethod method)
    {
        var draws = new Draws($"lies in {method}");
        return In(method).GroupBy(l => l.Path).Select(field => (field.Key, Shuffled(field, draws)));
    }

    /// <summary>Puts the lie into the answer. Returns null if the answer would not change.</summary>
    /// <param name="answer">The node's own answer.</param>
    /// <param name="anothers">The same answer from another node, or about another user.</param>
    internal byte[]? Tell(byte[] answer, byte[]? anothers)
    {
        IMessage whole = Answers[Method].Parser.ParseFrom(answer);
        IMessage message = whole;
        IMessage? other = anothers is null ? null : Answers[Method].Parser.ParseFrom(anothers);
        string[] names = Path.Split('.');
        foreach (string name in names[..^1])
        {
            message = Inner(message, name) ?? throw new InvalidOperationException($"the answer has no {Path}");
            other = other is null ? null : Inner(other, name);
        }

        Falsify(message, other, names[^1]);
        byte[] told = whole.ToByteArray();
        return told.AsSpan().SequenceEqual(answer) ? null : told;
    }

    public override string ToString() => $"{Method}.{Path} {Falsehood}";

    private static IReadOnlyList<Lie> Shuffled(IEnumerable<Lie> lies, Draws draws) =>
        [.. lies.Select(lie => (Lie: lie, Rank: draws.Next(int.MaxValue))).OrderBy(l => l.Rank).Select(l => l.Lie)];

    private static IEnumerable<string> Paths(MessageDescriptor descriptor, string prefix) =>
        descriptor
            .Fields.InDeclarationOrder()
            .SelectMany(f =>
                f.FieldType == FieldType.Message
                    ? Paths(f.MessageType, $"{prefix}{f.Name}.").Prepend($"{prefix}{f.Name}")
                    : [$"{prefix}{f.Name}"]
            );

    /// <summary>The first element of a list, or a single message. A single one that is absent is added, so that a lie fits into it.</summary>
    private static IMessage? Inner(IMessage message, string name)
    {
        FieldDescriptor field = message.Descriptor.FindFieldByName(name);
        object? value = field.Accessor.GetValue(message);
        if (value is System.Collections.IList list)
        {
            return list.Cast<IMessage>().FirstOrDefault();
        }

        IMessage inner = (IMessage?)value ?? field.MessageType.Parser.ParseFrom(ByteString.Empty);
        field.Accessor.SetValue(message, inner);
        return inner;
    }

    private void Falsify(IMessage message, IMessage? other, string name)
    {
        FieldDescriptor field = message.Descriptor.FindFieldByName(name);
        object value = field.Accessor.GetValue(message);
        if (field.IsRepeated)
        {
            FalsifyList((System.Collections.IList)value, other is null ? null : (System.Collections.IList)field.Accessor.GetValue(other));
        }
        else if (Falsehood == Falsehood.Missing)
        {
            field.Accessor.Clear(message);
        }
        else if (field.FieldType == FieldType.Message)
        {
            field.Accessor.SetValue(message, field.MessageType.Parser.ParseFrom(ByteString.Empty));
        }
        else
        {
            object? anothers = other is null ? null : field.Accessor.GetValue(other);
            field.Accessor.SetValue(message, Falsehood == Falsehood.Anothers ? anothers ?? value : False(value));
        }
    }

    private void FalsifyList(System.Collections.IList list, System.Collections.IList? anothers)
    {
        object[] elements = [.. list.Cast<object>()];
        object[] others = [.. anothers?.Cast<object>() ?? []];
        object element = elements.FirstOrDefault() ?? ByteString.CopyFrom(new byte[32]);
        list.Clear();
        object[] told = Falsehood switch
        {
            Falsehood.Missing => [],
            Falsehood.BitFlipped => [.. elements.Reverse().Skip(1)],
            Falsehood.OneTooMany => [.. elements, element],
            Falsehood.Highest => [.. Enumerable.Repeat(element, 500)],
            _ => others,
        };
        foreach (object one in told)
        {
            list.Add(one);
        }
    }

    private object False(object value) =>
        value switch
        {
            ByteString bytes => ByteString.CopyFrom(False(bytes.ToByteArray())),
            string text => Falsehood switch
            {
                Falsehood.BitFlipped => text.Length == 0 ? "!" : $"{(char)(text[0] ^ 1)}{text[1..]}",
                Falsehood.OneTooMany => text + "x",
                _ => new string('\uffff', 5000),
            },
            uint number => Falsehood switch
            {
                Falsehood.BitFlipped => number ^ 1,
                Falsehood.OneTooMany => number + 1,
                _ => uint.MaxValue,
            },
            ulong number => Falsehood switch
            {
                Falsehood.BitFlipped => number ^ 1,
                Falsehood.OneTooMany => number + 1,
                _ => ulong.MaxValue,
            },
            long number => Falsehood switch
            {
                Falsehood.BitFlipped => number ^ 1,
                Falsehood.OneTooMany => number + 1,
                _ => long.MaxValue,
            },
            Wire.RecordState state => (Wire.RecordState)FalseChoice((int)state),
            Wire.SheetState state => (Wire.SheetState)FalseChoice((int)state),
            bool truth => !truth,
            _ => throw new InvalidOperationException($"no lie is known for a field of type {value.GetType().Name}"),
        };

    private int FalseChoice(int choice) =>
        Falsehood switch
        {
            Falsehood.BitFlipped => choice ^ 1,
            Falsehood.OneTooMany => choice + 1,
            _ => int.MaxValue,
        };

    private byte[] False(byte[] bytes)
    {
        switch (Falsehood)
        {
            case Falsehood.BitFlipped when bytes.Length > 0:
                bytes[bytes.Length / 2] ^= 1;
                return bytes;
            case Falsehood.Highest:
                Array.Fill(bytes, byte.MaxValue);
                return bytes.Length == 0 ? [.. Enumerable.Repeat(byte.MaxValue, 64)] : bytes;
            default:
                return [.. bytes, 0];
        }
    }
}
