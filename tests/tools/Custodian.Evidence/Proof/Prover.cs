using System.Diagnostics;

namespace Custodian.Evidence.Proof;

/// <summary>
/// Proves the <see cref="Contracts"/> in their order, from the IL of the compiled methods. A proof relies only on earlier contracts. Three
/// checks test each proof itself: a call exists, the translation allows what the real method does, and a dropped carry breaks the proof.
/// </summary>
internal sealed class Prover
{
    private const int SamplesOfEachMethod = 16;

    private int _failures;
    private int _samples;
    private int _droppedCarries;

    internal static bool Run()
    {
        Prover prover = new();
        Contract[] contracts = Contracts.All();
        Console.WriteLine($"{"method", -40} {"theory", -9} {"samples", 7} {"dropped carries", 15} {"seconds", 7}");
        foreach ((int index, Contract contract) in contracts.Index())
        {
            if (contract.ProvenIn is null)
            {
                Console.WriteLine($"{NameOf(contract), -40} assumed");
                continue;
            }

            prover.Check(contract, contracts[..index]);
        }

        int proven = contracts.Count(contract => contract.ProvenIn is not null);
        Console.WriteLine(
            prover._failures == 0
                ? $"{proven} contracts proven, {prover._samples} samples agree, all {prover._droppedCarries} dropped carries found"
                : $"{prover._failures} checks failed"
        );
        return prover._failures == 0;
    }

    private void Check(Contract contract, Contract[] known)
    {
        long started = Stopwatch.GetTimestamp();
        string name = NameOf(contract);
        Execution execution = new(contract, known);
        string counterexample = execution.Counterexample();
        Expect("unsat", counterexample, $"{name} is not proven");
        Expect("sat", execution.AnyCall(), $"{name} has no call that meets its precondition");

        int samples = Sample.Suits(contract) ? SamplesOfEachMethod : 0;
        for (int i = 0; i < samples; i++)
        {
            var sample = Sample.Take(contract.Method, $"{name} {i}");
            string question = new Execution(contract, known, sample.Inputs).EndsWith(sample.Outputs);
            Expect("sat", question, $"{name} differs from its translation");
        }

        // If the code discards a carry, dropping it changes no word of the question.
        string[] faulty =
        [
            .. Enumerable
                .Range(0, execution.Carries)
                .Select(carry => new Execution(contract, known, droppedCarry: carry).Counterexample())
                .Where(question => question != counterexample),
        ];
        foreach (string question in faulty)
        {
            Expect("sat", question, $"{name} has no counterexample without one of its carries");
        }

        _samples += samples;
        _droppedCarries += faulty.Length;
        double seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        Console.WriteLine($"{name, -40} {contract.ProvenIn!.Name, -9} {samples, 7} {faulty.Length, 15} {seconds, 7:F1}");
    }

    private void Expect(string expected, string question, string otherwise)
    {
        string answer = Script.Ask(question);
        if (answer != expected)
        {
            _failures++;
            string file = Path.GetTempFileName();
            File.WriteAllText(file, question);
            Console.WriteLine($"FAILED: {otherwise}. z3 answers \"{answer}\"; to see its values, run: z3 -model -smt2 {file}");
        }
    }

    private static string NameOf(Contract contract)
    {
        Type type = contract.Method.DeclaringType!;
        return $"{(type.GenericTypeArguments.SingleOrDefault() ?? type).Name}: {contract.Method.Name}";
    }
}
