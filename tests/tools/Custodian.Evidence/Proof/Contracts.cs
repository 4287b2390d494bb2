namespace Custodian.Evidence.Proof;

/// <summary>
/// All that the proof claims and assumes. The moduli come from .NET's P-256, and the code's constants from its IL. So a wrong limb of n or
/// a wrong NegatedInverse breaks a proof. The proof also trusts z3, this translation, and the runtime that compiles IL to machine code.
/// </summary>
internal static class Contracts
{
    private static readonly BigInteger W = Term.WordRadix;
    private static readonly BigInteger R = BigInteger.One << 256;

    internal static Contract[] All()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        ECCurve curve = key.ExportExplicitParameters(includePrivateParameters: false).Curve;
        return
        [
            .. OfLimb(typeof(Limb)),
            .. OfResidue(typeof(Residue<P256Field>), new BigInteger(curve.Prime, isUnsigned: true, isBigEndian: true)),
            .. OfResidue(typeof(Residue<P256Order>), new BigInteger(curve.Order, isUnsigned: true, isBigEndian: true)),
        ];
    }

    private static Contract[] OfLimb(Type limb) =>
        [
            new(typeof(Math).GetMethod(nameof(Math.BigMul), [typeof(ulong), typeof(ulong), typeof(ulong).MakeByRefType()])!)
            {
                ProvenIn = null,
                Ensures = c => c.After("low", "result").Is(c.Product("a", "b")),
            },
            new(Method(limb, "Add"))
            {
                ProvenIn = Theory.Bits,
                Requires = c => c["carryIn"] < 2,
                Ensures = c => c.After("result", "carryOut").Is(c["a"] + c["b"] + c["carryIn"]) & (c.After("carryOut") < 2),
                Carry = "carryOut",
            },
            new(Method(limb, "Subtract"))
            {
                ProvenIn = Theory.Bits,
                Requires = c => c["borrowIn"] < 2,
                Ensures = c => (c.Result + c["b"] + c["borrowIn"]).Is(c["a"] + (c.After("borrowOut") * W)) & (c.After("borrowOut") < 2),
                Carry = "borrowOut",
            },
            new(Method(limb, "MultiplyAdd"))
            {
                Ensures = c => c.After("digit", "result").Is(c["digit"] + c.Product("a", "b") + c["carry"]),
                Carry = "result",
            },
            new(Method(limb, "IsZero")) { ProvenIn = Theory.Bits, Ensures = c => c.Result.Is(Mask(c["value"].Is(0))) },
        ];

    private static Contract[] OfResidue(Type residue, BigInteger n)
    {
        string[] l = ["l0", "l1", "l2", "l3", "l4"];
        string[] t = ["t0", "t1", "t2", "t3", "t4"];

        // x is below 2n, and the result is x mod n.
        Term Reduces(Term x, Term result) => (result < n) & (x.Is(result) | x.Is(result + n));

        return
        [
            new(Method(residue, "IsZero")) { ProvenIn = Theory.Bits, Ensures = c => c.Result.Is(Mask(c["this"].Is(0))) },
            new(Method(residue, "IsSame")) { ProvenIn = Theory.Bits, Ensures = c => c.Result.Is(Mask(c["this"].Is(c["other"]))) },
            new(Method(residue, "Select"))
            {
                ProvenIn = Theory.Bits,
                Requires = c => c["mask"].Is(0) | c["mask"].Is(ulong.MaxValue),
                Ensures = c => c.Result.Is(Term.If(c["mask"].Is(0), c["whenClear"], c["whenSet"])),
            },
            new(Method(residue, "get_One")) { Ensures = c => c.Result.Is(R % n) },
            new(Method(residue, "get_RadixSquared")) { Ensures = c => c.Result.Is(R * R % n) },
            new(Method(residue, "SubtractModulusOnce")) { Requires = c => c[l] < 2 * n, Ensures = c => Reduces(c[l], c.Result) },
            new(Method(residue, "op_Addition"))
            {
                Requires = c => (c["a"] < n) & (c["b"] < n),
                Ensures = c => Reduces(c["a"] + c["b"], c.Result),
            },
            new(Method(residue, "op_Subtraction"))
            {
                Requires = c => (c["a"] < n) & (c["b"] < n),
                Ensures = c => (c.Result < n) & Reduces(c.Result + c["b"], c["a"]),
            },
            new(Method(residue, "op_UnaryNegation"))
            {
                Requires = c => c["a"] < n,
                Ensures = c => (c.Result < n) & Reduces(c.Result + c["a"], 0),
            },
            new(Method(residue, "AddRow"))
            {
                Ensures = c => (c.After(t) * W).Is(c[t] + c.Product("digit", "b") + (c.Multiple * n)),
                MultipleWords = 1,
                Carry = "t4",
            },
            new(Method(residue, "op_Multiply"))
            {
                // This holds if one factor is below n, because the other is below R.
                Requires = c => c.Product("a", "b") < R * n,
                // So the result is a b / R (mod n).
                Ensures = c =>
                {
                    Term sum = c.Product("a", "b") + (c.Multiple * n);
                    return (c.Result < n) & (sum.Is(c.Result * R) | sum.Is((c.Result + n) * R));
                },
                MultipleWords = 4,
            },
            // The proof knows no bytes: a span stands for the number that ReadLimbs finds in it.
            new(Method(residue, "ReadLimbs")) { ProvenIn = null, Ensures = c => c.Result.Is(c["bytes"]) },
            new(Method(residue, "Read")) { Ensures = c => c.After("isBelow").Is(Mask(c["bytes"] < n)), Ignores = "op_Multiply" },
        ];
    }

    private static Term Mask(Term condition) => Term.If(condition, ulong.MaxValue, 0);

    private static MethodInfo Method(Type type, string name) => type.GetTypeInfo().DeclaredMethods.Single(method => method.Name == name);
}
