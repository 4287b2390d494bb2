using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Custodian.Evidence.Timing;

namespace Custodian.Evidence.Branches;

/// <summary>
/// Checks that machine code runs the same instructions, and reads and writes the same addresses, for every secret of a sample. It needs
/// QEMU with the plugin <c>trace.c</c>; see <c>tests/stages/branches.sh</c>.
/// </summary>
internal static unsafe partial class BranchCheck
{
    private const int Mark = 31000;
    private const int BlockSize = 1024;
    private const int OrdinarySecrets = 8;

    /// <summary>The previous block, the reference block and the target of one step of Argon2id. Other operations read only a part.</summary>
    private const int SecretSize = 3 * BlockSize;

    private static readonly byte[] Secret = GC.AllocateArray<byte>(SecretSize, pinned: true);
    private static readonly byte[] Output = GC.AllocateArray<byte>(BlockSize, pinned: true);
    private static readonly byte[] Indexes = [1, 2, 3];

    private sealed record Row(string Name, Operation Operation);

    private sealed record Verdict(bool Branches, bool Indexes);

    /// <summary>Returns whether only the controls depend on the secret.</summary>
    internal static bool Run(string traceFile)
    {
        byte[] point = new byte[P256.PointSize];
        HashToCurve.Oprf([], point);
        Row[] rows =
        [
            new("field inversion", (secret, output) => P256Field.Invert(Residue<P256Field>.Read(secret[..32], out _)).Write(output)),
            new("scalar inversion", (secret, output) => P256.InvertScalar(secret[..32], output[..32])),
            new("scalar multiplication", (secret, output) => P256.MultiplyPointX(secret[..32], point, output[..32])),
            new("mapping to the curve", Map),
            new("Shamir: combine 3", (secret, output) => Shamir.Combine(Indexes, secret[..96], output[..32])),
            new("Argon2id: BLAKE2b", (secret, output) => VariableLengthHash.Hash(secret, output)),
            .. Enum.GetValues<BlockMixing>().Where(BlockMixer.IsSupported).Select(Mixing),
        ];

        Verdict[] verdicts = [.. rows.Select(row => Judge(row, traceFile))];
        Verdict branching = Judge(new("control with a branch", (secret, output) => output[..(secret[31] % 2 * 64)].Clear()), traceFile);
        Verdict indexing = Judge(new("control with an index", (secret, output) => output[secret[31]] = 0), traceFile);
        return verdicts.All(verdict => verdict is (false, false)) && branching.Branches && indexing is (false, true);
    }

    /// <summary>Our part of hashing to the curve. The SHA-256 before it allocates memory, at another address each time.</summary>
    private static void Map(ReadOnlySpan<byte> secret, Span<byte> output) =>
        SimplifiedSwu.Map(Residue<P256Field>.ReduceWide(secret[..Residue<P256Field>.WideSize])).WriteUncompressed(output[..P256.PointSize]);

    private static Row Mixing(BlockMixing mixing) => new($"Argon2id: {mixing}", (secret, output) =>
        {
            fixed (
                byte* blocks = secret,
                    scratch = output
            )
            {
                new BlockMixer(mixing).Mix(
                    (ulong*)blocks,
                    (ulong*)(blocks + BlockSize),
                    (ulong*)(blocks + (2 * BlockSize)),
                    (ulong*)scratch,
                    true
                );
            }
        });

    private static Verdict Judge(Row row, string traceFile)
    {
        byte[][] secrets = [.. Secrets()];
        File.Delete(traceFile);

        // The first round compiles the code, and does not count.
        foreach (byte[] secret in (byte[][])[.. secrets[..2], .. secrets])
        {
            secret.CopyTo(Secret, 0);
            Trace(row.Operation);
        }

        string[][] traces = [.. File.ReadLines(traceFile).Skip(2).Select(line => line.Split(' '))];
        Verdict verdict = new(traces.Any(trace => trace[1] != traces[0][1]), traces.Any(trace => trace[2] != traces[0][2]));
        Console.WriteLine(
            $"{row.Name, -24} {traces.Length} secrets, {traces[0][0], 9} instructions"
                + $"{(verdict.Branches ? "; the path differs" : "")}{(verdict.Indexes ? "; the addresses differ" : "")}"
        );
        return verdict;
    }

    /// <summary>Each begins with a valid scalar. The first two are extreme: the scalar 1 among zeros, and nearly all bits set.</summary>
    private static IEnumerable<byte[]> Secrets()
    {
        yield return [.. new byte[31], 1, .. new byte[SecretSize - 32]];
        yield return [0xfe, .. Enumerable.Repeat((byte)0xff, SecretSize - 1)];
        for (byte seed = 0; seed < OrdinarySecrets; seed++)
        {
            yield return HKDF.DeriveKey(HashAlgorithmName.SHA256, [seed], SecretSize);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Trace(Operation operation)
    {
        _ = SystemCall(Mark);
        operation(Secret, Output);
        _ = SystemCall(Mark);
    }

    [LibraryImport("libc", EntryPoint = "syscall")]
    private static partial nint SystemCall(nint number);
}
