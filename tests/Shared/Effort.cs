using System.Globalization;

namespace Custodian.Testing;

/// <summary>
/// Tells how thorough this run is. <c>tests/run.sh</c> makes each long search on a fixed sample. <c>tests/long.sh</c> makes the whole
/// search (<c>TESTS_EFFORT=whole</c>). Tests with <c>[Trait("Effort", "Long")]</c> run only there.
/// </summary>
internal static class Effort
{
    private const string Whole = "whole";

    /// <summary>Whether this is the long run, which searches everything.</summary>
    internal static bool IsWhole { get; } = Environment.GetEnvironmentVariable("TESTS_EFFORT") == Whole;

    /// <summary>
    /// The seed of all <see cref="Draws"/>, from <c>TESTS_SEED</c>. It is 1, unless <c>tests/long.sh</c> draws another one.
    /// </summary>
    internal static int Seed { get; } =
        int.TryParse(Environment.GetEnvironmentVariable("TESTS_SEED"), CultureInfo.InvariantCulture, out int seed) ? seed : 1;

    /// <summary>The first count for a sample, the second one for the long run.</summary>
    internal static int Times(int part, int whole) => IsWhole ? whole : part;

    /// <summary>For cases that test nearly the same: the long run uses all of them, other runs the one that the seed picks.</summary>
    internal static IEnumerable<T> Some<T>(params T[] cases) => IsWhole ? cases : [new Draws(string.Join(',', cases)).Pick(cases)];

    /// <summary>The same for a longer table: other runs use this many cases.</summary>
    internal static IEnumerable<T> Sample<T>(int count, string purpose, IEnumerable<T> cases)
    {
        var draws = new Draws(purpose);
        return IsWhole ? cases : [.. cases.OrderBy(_ => draws.Next(int.MaxValue)).Take(count)];
    }
}
