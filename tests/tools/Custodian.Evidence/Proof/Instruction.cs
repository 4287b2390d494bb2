using System.Reflection.Emit;
using System.Text.RegularExpressions;

namespace Custodian.Evidence.Proof;

/// <summary>An instruction of IL. Short forms have the name of the long form: ldloc.2 and ldloc.s 2 are ldloc with the operand 2.</summary>
internal sealed partial record Instruction(string Name, long Operand)
{
    private const byte TwoBytePrefix = 0xfe;

    private static readonly Dictionary<ushort, OpCode> Codes = typeof(OpCodes)
        .GetFields()
        .Select(field => (OpCode)field.GetValue(null)!)
        .ToDictionary(code => unchecked((ushort)code.Value));

    internal static IEnumerable<Instruction> Of(MethodBase method)
    {
        using BinaryReader il = new(new MemoryStream(method.GetMethodBody()!.GetILAsByteArray()!));
        while (il.BaseStream.Position < il.BaseStream.Length)
        {
            byte first = il.ReadByte();
            OpCode code = Codes[first == TwoBytePrefix ? (ushort)((first << 8) | il.ReadByte()) : first];
            Match form = ShortForm().Match(code.Name!);
            long operand = code.OperandType switch
            {
                OperandType.InlineNone => form.Groups["operand"].Value switch
                {
                    "" => 0,
                    "m1" => -1,
                    string digit => digit[0] - '0',
                },
                OperandType.ShortInlineVar => il.ReadByte(),
                OperandType.ShortInlineI => il.ReadSByte(),
                OperandType.InlineI or OperandType.InlineField or OperandType.InlineMethod or OperandType.InlineType => il.ReadInt32(),
                OperandType.InlineI8 => il.ReadInt64(),
                _ => throw new NotSupportedException($"{method.Name} has the instruction {code.Name}, which the proof does not know"),
            };
            yield return new(form.Success ? form.Groups["name"].Value : code.Name!, operand);
        }
    }

    [GeneratedRegex(@"^(?<name>.+)\.(s|(?<operand>m1|\d))$")]
    private static partial Regex ShortForm();
}
