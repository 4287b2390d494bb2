using System.Runtime.CompilerServices;

namespace Custodian.Evidence.Timing;

/// <summary>
/// Looks for times that depend on a secret, by the method of Reparaz, Balasch and Verbauwhede, "Dude, is my code constant time?" (2017).
/// Each row compares one fixed secret with random ones. A small t proves nothing: it says that this run on this processor saw no leak.
/// </summary>
internal static class TimingBenchmark
{
    /// <summary>Chance alone gives a larger |t| in about one of 150,000 comparisons.</summary>
    private const double Threshold = 4.5;

    // One multiplication takes no longer than reading the clock.
    private const int Multiplications = 32;

    private static readonly byte[] Zero = new byte[32];
    private static readonly byte[] One = [.. new byte[31], 1];

    // Zero and one are extreme inputs, which a device never draws. This scalar is as typical as a real blind, but fixed.
    private static readonly byte[] Ordinary = SHA256.HashData("an ordinary scalar"u8);
    private static readonly byte[] Indexes = [1, 2, 3, 4, 5];

    /// <summary>Returns whether the control's leak has shown. If it has not, the other rows mean nothing.</summary>
    internal static bool Run(TimeSpan timeOfEachRow)
    {
        byte[] point = new byte[P256.PointSize];
        HashToCurve.Oprf([], point);
        Experiment[] experiments =
        [
            new("32 field multiplications", Zero, (secret, output) => Multiply(secret, Multiplications, output)),
            new("field inversion", Zero, (secret, output) => P256Field.Invert(Residue<P256Field>.Read(secret, out _)).Write(output)),
            new("scalar inversion, of 1", One, (secret, output) => P256.InvertScalar(secret, output[..32])),
            new("scalar inversion, ordinary", Ordinary, (secret, output) => P256.InvertScalar(secret, output[..32])),
            new("scalar multiplication", One, (secret, output) => P256.MultiplyPointX(secret, point, output[..32])),
            new("hashing to the curve", Zero, (secret, output) => HashToCurve.Oprf(secret, output[..P256.PointSize])),
            new("Shamir: split, 3 of 5", Zero, (secret, output) => Shamir.Split(secret, 3, Indexes, output[..(5 * 32)])),
            new("Shamir: combine 3", new byte[3 * 32], (shares, output) => Shamir.Combine(Indexes.AsSpan(0, 3), shares, output[..32])),
        ];

        // The first row again, but one of 16 random secrets takes one multiplication more.
        Experiment control = new("control, which leaks", Zero, (secret, output) =>
            Multiply(secret, secret[^1] % 16 == 1 ? Multiplications + 1 : Multiplications, output)
        );

        Console.WriteLine(
            $"{"", -26} {"calls", 10} {"median ns", 10} {"t of all", 9} {"largest t", 10} {"in fastest", 10} "
                + $"{"difference ns", 14} {"would show ns", 14}"
        );
        int leaks = experiments.Count(experiment => ShowsLeak(experiment, timeOfEachRow));
        bool isControlFound = ShowsLeak(control, timeOfEachRow);
        Console.WriteLine(
            $"|t| is over {Threshold} in {leaks} of {experiments.Length} rows; the control is {(isControlFound ? "found" : "NOT found")}"
        );
        return isControlFound;
    }

    private static bool ShowsLeak(Experiment experiment, TimeSpan time)
    {
        Durations durations = experiment.Measure(time);

        // Interruptions make a long tail, which hides a small difference. So the comparison is repeated without the slowest calls.
        int[] percents = [100, 99, 95, 90, 75, 50, 25];
        Comparison[] comparisons = [.. percents.Select(durations.CompareFastest)];
        Comparison largest = comparisons.MaxBy(comparison => Math.Abs(comparison.T))!;
        double resolution = Threshold * comparisons.Single(comparison => comparison.Percent == 90).StandardError;
        bool leaks = Math.Abs(largest.T) > Threshold;
        Console.WriteLine(
            $"{experiment.Name, -26} {durations.Count, 10} {durations.Percentile(50), 10} {comparisons[0].T, 9:F1} {largest.T, 10:F1} "
                + $"{largest.Percent, 9}% {largest.Difference, 14:F2} {resolution, 14:F2}{(leaks ? "  differs" : "")}"
        );
        return leaks;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Multiply(ReadOnlySpan<byte> secret, int count, Span<byte> output)
    {
        var factor = Residue<P256Field>.Read(secret, out _);
        Residue<P256Field> product = factor;
        for (int i = 0; i < count; i++)
        {
            product *= factor;
        }

        product.Write(output);
    }
}
