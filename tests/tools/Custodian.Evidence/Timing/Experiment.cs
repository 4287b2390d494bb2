using System.Diagnostics;
using System.Runtime;
using System.Runtime.CompilerServices;

namespace Custodian.Evidence.Timing;

internal delegate void Operation(ReadOnlySpan<byte> secret, Span<byte> output);

/// <summary>Times an operation. For each call, a coin chooses between the fixed secret and a random one.</summary>
internal sealed record Experiment(string Name, byte[] FixedSecret, Operation Operation)
{
    private const int Batch = 256;
    private const int MostWarmUps = 10;

    internal Durations Measure(TimeSpan time)
    {
        // The runtime compiles busy methods again. The measurement begins after a whole second in which it has compiled nothing.
        for (int i = 0; i < MostWarmUps; i++)
        {
            long compiled = JitInfo.GetCompiledMethodCount();
            Collect(TimeSpan.FromSeconds(1));
            if (JitInfo.GetCompiledMethodCount() == compiled)
            {
                return Collect(time);
            }
        }

        throw new TimeoutException($"{Name}: the runtime is still compiling");
    }

    private Durations Collect(TimeSpan time)
    {
        Durations durations = new();
        byte[] coins = new byte[Batch];
        byte[] secrets = new byte[Batch * FixedSecret.Length];
        byte[] output = new byte[256];
        long[] ticks = new long[Batch];
        long started = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(started) < time)
        {
            RandomNumberGenerator.Fill(coins);
            Prepare(coins, secrets);
            Time(secrets, output, ticks);
            for (int i = 0; i < Batch; i++)
            {
                durations.Add(isFixed: coins[i] % 2 == 1, ticks[i] * 1_000_000_000 / Stopwatch.Frequency);
            }
        }

        return durations;
    }

    /// <summary>Both kinds of secret get the same reads and writes, so that they lie in the same caches.</summary>
    private void Prepare(byte[] coins, byte[] secrets)
    {
        RandomNumberGenerator.Fill(secrets);
        for (int i = 0; i < Batch; i++)
        {
            Span<byte> secret = secrets.AsSpan(i * FixedSecret.Length, FixedSecret.Length);

            // A scalar must be below the group's order.
            secret[0] &= 0xfe;
            int isFixed = -(coins[i] % 2);
            for (int j = 0; j < secret.Length; j++)
            {
                secret[j] ^= (byte)(isFixed & (secret[j] ^ FixedSecret[j]));
            }
        }
    }

    /// <summary>This loop does not know the coins.</summary>
    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.AggressiveOptimization)]
    private void Time(byte[] secrets, byte[] output, long[] ticks)
    {
        for (int i = 0; i < Batch; i++)
        {
            ReadOnlySpan<byte> secret = secrets.AsSpan(i * FixedSecret.Length, FixedSecret.Length);
            long before = Stopwatch.GetTimestamp();
            Operation(secret, output);
            ticks[i] = Stopwatch.GetTimestamp() - before;
        }
    }
}
