namespace Custodian.Evidence.Proof;

/// <summary>A natural number or a condition, in SMT-LIB. Its operators do not wrap. Each <see cref="Theory"/> defines them.</summary>
internal sealed record Term(string Text)
{
    internal static readonly BigInteger WordRadix = BigInteger.One << 64;

    internal static readonly Term True = new("true");

    internal bool IsLiteral => Text.StartsWith("(literal ", StringComparison.Ordinal);

    public static implicit operator Term(BigInteger value) => new($"(literal {value})");

    public static implicit operator Term(ulong value) => new BigInteger(value);

    public static Term operator +(Term a, Term b) => Apply("plus", a, b);

    public static Term operator *(Term a, Term b) => Apply("times", a, b);

    public static Term operator <(Term a, Term b) => Apply("less", a, b);

    public static Term operator >(Term a, Term b) => b < a;

    public static Term operator &(Term a, Term b) => Apply("and", a, b);

    public static Term operator |(Term a, Term b) => Apply("or", a, b);

    public static Term operator !(Term a) => Apply("not", a);

    internal static Term Apply(string function, params Term[] arguments) =>
        new($"({function} {string.Join(' ', arguments.Select(argument => argument.Text))})");

    internal static Term If(Term condition, Term then, Term otherwise) => Apply("ite", condition, then, otherwise);

    internal static Term All(IEnumerable<Term> conditions) => Apply("and", [True, .. conditions]);

    /// <summary>The number with these digits to the base 2^64, the lowest first.</summary>
    internal static Term Number(IEnumerable<Term> digits) => digits.Reverse().Aggregate((high, low) => low + (high * WordRadix));

    internal Term Is(Term other) => Apply("=", this, other);
}
