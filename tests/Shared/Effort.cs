using System.Diagnostics;
using System.Globalization;

namespace Custodian.Testing;

/// <summary>
/// Tells how thorough this run is. <c>tests/run.sh</c> makes each long search on a fixed sample. <c>tests/long.sh</c> makes the whole
/// search (<c>TESTS_EFFORT=whole</c>). Tests with <c>[Trait("Effort", "Long")]</c> run only there. Tests with
/// <c>[Trait("Effort", "All")]</c> run there and with <c>tests/run.sh --all</c>.
/// </summary>
internal static class Effort
{
    private const string Whole = "whole";

    /// <summary>Whether this is the long run, which searches everything.</summary>
    internal static bool IsWhole { get; } = Environment.GetEnvironmentVariable("TESTS_EFFORT") == Whole;

    /// <summary>
    /// The seed of all <see cref="Draws"/>, from <c>TESTS_SEED</c>. It is 1, unless <c>tests/long.sh</c> draws another one.
    /// </summary>
    internal static int Seed { get; } = NumberIn("TESTS_SEED") ?? 1;

    /// <summary>How long one random search may go on in the long run, from <c>TESTS_SEARCH_S</c>.</summary>
    private static TimeSpan SearchTime { get; } = TimeSpan.FromSeconds(NumberIn("TESTS_SEARCH_S") ?? 15);

    /// <summary>
    /// Numbers the rounds of a random search, from 0. Every run has <paramref name="least"/> rounds, however slow the machine is. The long
    /// run goes on until it has <paramref name="most"/>, or until the search's time is over.
    /// </summary>
    internal static IEnumerable<int> Rounds(int least, int most)
    {
        long started = Stopwatch.GetTimestamp();
        for (int round = 0; round < least || (IsWhole && round < most && Stopwatch.GetElapsedTime(started) < SearchTime); round++)
        {
            yield return round;
        }
    }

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

    private static int? NumberIn(string variable) =>
        int.TryParse(Environment.GetEnvironmentVariable(variable), CultureInfo.InvariantCulture, out int number) ? number : null;
}
