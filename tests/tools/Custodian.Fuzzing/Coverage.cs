using System.Runtime.CompilerServices;
using SharpFuzz;
using SharpFuzz.Common;

namespace Custodian.Fuzzing;

/// <summary>
/// Counts the edges that inputs cover in instrumented assemblies. An edge is a step from one block of code to the next. As in afl-fuzz,
/// each edge has one of 65,536 counters, so a few edges share one.
/// </summary>
internal sealed class Coverage
{
    private static readonly string[] Assemblies = ["Cryptography", "Platform", "Protocol", "Client", "Vault.Protocol", "Vault.Client"];

    /// <summary>The field arithmetic has no branch that depends on its input. Counters in it would only slow the search.</summary>
    private static readonly string[] Arithmetic = ["Limb", "Residue", "P256Field", "P256Order"];

    private readonly byte[] _counters = GC.AllocateArray<byte>(1 << 16, pinned: true);
    private readonly HashSet<int> _edges = [];

    internal unsafe Coverage() => Trace.SharedMem = (byte*)Unsafe.AsPointer(ref _counters[0]);

    /// <summary>The number of edges that the calls of <see cref="Count"/> have covered together.</summary>
    internal int Edges => _edges.Count;

    /// <summary>
    /// Rewrites our assemblies in a folder. One process does all of them: the command <c>sharpfuzz</c> takes one at a time, and so would
    /// give the blocks of each the same numbers.
    /// </summary>
    internal static void Instrument(string folder)
    {
        foreach (string assembly in Assemblies)
        {
            Fuzzer.Instrument(Path.Combine(folder, $"Custodian.{assembly}.dll"), type => !IsArithmetic(type), Options.Value);
        }
    }

    internal bool Count(Func<bool> run)
    {
        Array.Clear(_counters);
        Trace.PrevLocation = 0;
        bool result = run();
        _edges.UnionWith(Enumerable.Range(0, _counters.Length).Where(edge => _counters[edge] != 0));
        return result;
    }

    private static bool IsArithmetic(string type) =>
        Arithmetic.Any(name => type.StartsWith($"Custodian.Cryptography.{name}", StringComparison.Ordinal));
}
