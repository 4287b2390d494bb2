using System.Diagnostics;

namespace Custodian.Evidence.Proof;

/// <summary>Collects variables and facts about them, and asks z3 what they allow.</summary>
internal sealed class Script(Theory theory)
{
    private const int SecondsForEachQuestion = 10;

    private readonly List<string> _lines = [theory.Definitions];
    private readonly Dictionary<(Term, Term), Term> _products = [];

    internal void Assume(Term fact) => _lines.Add($"(assert {fact.Text})");

    internal Term[] AnyWords(int count) => [.. Enumerable.Range(0, count).Select(_ => Variable(value => Term.Apply("word", value)))];

    /// <summary>A name for the value, so that a text that uses it twice does not double in length.</summary>
    internal Term Name(Term value) => Variable(value.Is);

    /// <summary>
    /// The product of two numbers, digit by digit. The product of two unknown words is given: z3 knows only its upper bound, and that the
    /// same words have the same product. That keeps each question linear. A proof for all such values covers the true products.
    /// </summary>
    internal Term Product(Term[] a, Term[] b) => Term.Number(a.Select(x => Term.Number(b.Select(y => Product(x, y)))));

    /// <summary>The text that asks whether the facts allow this condition.</summary>
    internal string Question(Term condition) => string.Join('\n', [.. _lines, $"(assert {condition.Text})", "(check-sat)"]);

    /// <summary>All that z3 prints: "sat" if the condition is possible, and "unsat" if it is not. Any other text is no answer.</summary>
    internal static string Ask(string question)
    {
        // z3 has two solvers for integers. Each gets lost in a few questions that the other answers at once.
        string answer = Ask(question, "smt.arith.solver=2");
        return answer is "timeout" or "unknown" ? Ask(question, "smt.arith.solver=6") : answer;
    }

    private static string Ask(string question, string solver)
    {
        ProcessStartInfo start = new("z3", ["-in", $"-T:{SecondsForEachQuestion}", solver])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using Process z3 = Process.Start(start)!;
        Task<string> answer = z3.StandardOutput.ReadToEndAsync();
        z3.StandardInput.WriteLine(question);
        z3.StandardInput.Close();
        z3.WaitForExit();
        return answer.Result.Trim();
    }

    private Term Product(Term x, Term y)
    {
        if (x.IsLiteral || y.IsLiteral)
        {
            return x * y;
        }

        if (!_products.TryGetValue((x, y), out Term? product))
        {
            _products[(x, y)] = product = Variable(value => !(value < 0) & !(value > BigInteger.Pow(ulong.MaxValue, 2)));
        }

        return product;
    }

    private Term Variable(Func<Term, Term> fact)
    {
        Term variable = new($"v{_lines.Count}");
        _lines.Add($"(declare-const {variable.Text} N)");
        Assume(fact(variable));
        return variable;
    }
}
