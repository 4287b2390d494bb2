using System.Text;
using Org.BouncyCastle.Crypto.Generators;
using Org.BouncyCastle.Crypto.Parameters;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares Argon2id, with the parameters of an enrolment, with the <c>argon2</c> command and two packages. Measures the time, and the
/// managed memory that each leaves to the garbage collector.
/// </summary>
internal static class Argon2idBenchmark
{
    private const int Rounds = 21;
    private const int MemoryKib = 65536;
    private const int Iterations = 3;
    private const int Parallelism = 4;
    private const string What = "64 MiB, 3 passes, 4 lanes";

    private static readonly byte[] Password = "password"u8.ToArray();
    private static readonly byte[] Salt = "somesalt16bytes!"u8.ToArray();

    internal static IEnumerable<Row> Run()
    {
        byte[] expected = Ours()!;
        (Comparison Row, Func<byte[]?> Derive)[] peers =
        [
            (new Comparison("argon2id", "ms", What, "Debian's `argon2` command, its start included", Reach: 1.25), Command),
            (new Comparison("argon2id, Konscious", "ms", What, "Konscious.Security.Cryptography.Argon2", Reach: 1.25), Konscious),
            (new Comparison("argon2id, BouncyCastle", "ms", What, "BouncyCastle.Cryptography", Reach: 1.25), BouncyCastle),
        ];
        Func<byte[]?>[] all = [Ours, .. peers.Select(p => p.Derive)];
        Measurement[] measured = new Measurement[all.Length];
        for (int round = -1; round < Rounds; round++)
        {
            // The order rotates, so that each one goes first equally often.
            for (int turn = 0; turn < all.Length; turn++)
            {
                int at = (round + 1 + turn) % all.Length;
                measured[at] = Measure(all[at], expected);
            }

            foreach ((int at, (Comparison row, _)) in peers.Index())
            {
                if (round >= 0 && measured[at + 1].IsThere)
                {
                    row.Add(measured[0].Milliseconds, measured[at + 1].Milliseconds);
                }
            }
        }

        peers[0].Row.Note = peers[0].Row.IsSkipped ? "the argon2 command is missing" : null;
        peers[1].Row.Note = Allocation(measured[0], measured[2]);
        peers[2].Row.Note = Allocation(measured[0], measured[3]);
        return peers.Select(p => p.Row);
    }

    private static string Allocation(Measurement ours, Measurement peer) =>
        FormattableString.Invariant($"managed memory {ours.Allocated / 1e6:0.0} MB, its {peer.Allocated / 1e6:0.0} MB");

    private static Measurement Measure(Func<byte[]?> derive, byte[] expected)
    {
        byte[]? output = null;
        long before = GC.GetTotalAllocatedBytes(precise: true);
        double took = Clock.Time(() => output = derive());
        long allocated = GC.GetTotalAllocatedBytes(precise: true) - before;
        return output?.AsSpan().SequenceEqual(expected) != false
            ? new Measurement(output is not null, took / 1000, allocated)
            : throw new InvalidOperationException("the results differ");
    }

    private static byte[]? Ours()
    {
        byte[] output = new byte[32];
        Argon2id.Derive(Password, Salt, MemoryKib, Iterations, Parallelism, output);
        return output;
    }

    private static byte[]? Command()
    {
        string[] cost = ["-t", $"{Iterations}", "-k", $"{MemoryKib}", "-p", $"{Parallelism}"];
        string? answer = Machine.Answer(
            "argon2",
            Encoding.ASCII.GetString(Password),
            [Encoding.ASCII.GetString(Salt), "-id", .. cost, "-l", "32", "-r"]
        );
        return answer is null ? null : Convert.FromHexString(answer.Trim());
    }

    private static byte[]? Konscious()
    {
        using var argon2 = new Konscious.Security.Cryptography.Argon2id(Password)
        {
            Salt = Salt,
            MemorySize = MemoryKib,
            Iterations = Iterations,
            DegreeOfParallelism = Parallelism,
        };
        return argon2.GetBytes(32);
    }

    private static byte[]? BouncyCastle()
    {
        byte[] output = new byte[32];
        var argon2 = new Argon2BytesGenerator();
        argon2.Init(
            new Argon2Parameters.Builder(Argon2Parameters.Argon2id)
                .WithVersion(Argon2Parameters.Version13)
                .WithSalt(Salt)
                .WithMemoryAsKB(MemoryKib)
                .WithIterations(Iterations)
                .WithParallelism(Parallelism)
                .Build()
        );
        argon2.GenerateBytes(Password, output);
        return output;
    }

    private readonly record struct Measurement(bool IsThere, double Milliseconds, long Allocated);
}
