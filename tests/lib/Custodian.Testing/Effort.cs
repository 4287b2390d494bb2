using System.Diagnostics;
using System.Globalization;

namespace Custodian.Testing;

/// <summary>
/// The size of the searches in this run, from <c>TESTS_EFFORT</c>. <c>tests/run.sh</c> searches a fixed sample. The long run,
/// <c>tests/long.sh</c>, searches more, and with <c>--full</c> everything.
/// </summary>
internal static class Effort
{
    /// <summary>Whether this is the long run with <c>--full</c>.</summary>
    internal static bool IsFull { get; } = Environment.GetEnvironmentVariable("TESTS_EFFORT") == "full";

    /// <summary>Whether this is the long run.</summary>
    internal static bool IsLong { get; } = IsFull || Environment.GetEnvironmentVariable("TESTS_EFFORT") == "long";

    /// <summary>
    /// The seed of all <see cref="Draws"/>, from <c>TESTS_SEED</c>. It is 1, unless <c>tests/long.sh</c> sets another one.
    /// </summary>
    internal static int Seed { get; } = NumberIn("TESTS_SEED") ?? 1;

    /// <summary>How long one random search may go on in the long run, from <c>TESTS_SEARCH_S</c>.</summary>
    private static TimeSpan SearchTime { get; } = TimeSpan.FromSeconds(NumberIn("TESTS_SEARCH_S") ?? (IsFull ? 15 : 5));

    /// <summary>
    /// Numbers the rounds of a random search, from 0. Every run has <paramref name="least"/> rounds, however slow the machine is. The long
    /// run goes on until it has <paramref name="most"/>, or until the search's time is over.
    /// </summary>
    internal static IEnumerable<int> Rounds(int least, int most)
    {
        long started = Stopwatch.GetTimestamp();
        for (int round = 0; round < least || (IsLong && round < most && Stopwatch.GetElapsedTime(started) < SearchTime); round++)
        {
            yield return round;
        }
    }

    /// <summary>The first count for a sample, the second one for the long run.</summary>
    internal static int Times(int part, int whole) => IsLong ? whole : part;

    /// <summary>For cases that test nearly the same: the long run uses all of them, other runs the one that the seed picks.</summary>
    internal static IEnumerable<T> Some<T>(params T[] cases) => IsLong ? cases : [new Draws(string.Join(',', cases)).Pick(cases)];

    /// <summary>The same for a longer table: other runs use this many cases.</summary>
    internal static IEnumerable<T> Sample<T>(int count, string purpose, IEnumerable<T> cases)
    {
        var draws = new Draws(purpose);
        return IsLong ? cases : [.. cases.OrderBy(_ => draws.Next(int.MaxValue)).Take(count)];
    }

    /// <summary>Every third case, or all with <c>--full</c>. Three consecutive seeds cover all cases.</summary>
    internal static IEnumerable<T> Turn<T>(IEnumerable<T> cases) => cases.Where((_, index) => IsFull || index % 3 == Seed % 3);

    private static int? NumberIn(string variable) =>
        int.TryParse(Environment.GetEnvironmentVariable(variable), CultureInfo.InvariantCulture, out int number) ? number : null;
}
