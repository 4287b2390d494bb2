using System.Runtime.InteropServices;

namespace Custodian.Evidence.Timing;

/// <summary>Welch's t-test on the fastest calls. The difference, in nanoseconds, is positive if the fixed secret is slower.</summary>
internal sealed record Comparison(int Percent, double Difference, double StandardError)
{
    internal double T => Difference / StandardError;
}

/// <summary>For the fixed secret and for the random ones: how many calls took each number of nanoseconds.</summary>
internal sealed class Durations
{
    private readonly Dictionary<long, long> _fixed = [];
    private readonly Dictionary<long, long> _random = [];

    internal long Count { get; private set; }

    internal void Add(bool isFixed, long nanoseconds)
    {
        CollectionsMarshal.GetValueRefOrAddDefault(isFixed ? _fixed : _random, nanoseconds, out _)++;
        Count++;
    }

    /// <summary>Of both kinds together, so that the limit favours neither.</summary>
    internal long Percentile(int percent)
    {
        long calls = 0;
        return _fixed.Concat(_random).OrderBy(pair => pair.Key).First(pair => (calls += pair.Value) * 100 >= Count * percent).Key;
    }

    internal Comparison CompareFastest(int percent)
    {
        long limit = Percentile(percent);
        (double fixedMean, double fixedVariance) = MeanUpTo(limit, _fixed);
        (double randomMean, double randomVariance) = MeanUpTo(limit, _random);
        return new(percent, fixedMean - randomMean, Math.Sqrt(fixedVariance + randomVariance));
    }

    private static (double Mean, double VarianceOfMean) MeanUpTo(long limit, Dictionary<long, long> calls)
    {
        (double Time, double Calls)[] kept = [.. calls.Where(pair => pair.Key <= limit).Select(pair => (pair.Key, pair.Value))];
        double count = kept.Sum(group => group.Calls);
        double mean = kept.Sum(group => group.Calls * group.Time) / count;
        double variance = kept.Sum(group => group.Calls * Math.Pow(group.Time - mean, 2)) / (count - 1);
        return (mean, variance / count);
    }
}
