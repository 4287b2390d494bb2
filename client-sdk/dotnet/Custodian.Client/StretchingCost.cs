namespace Custodian.Client;

/// <summary>The cost of stretching the user's secret with Argon2id (protocol.md section 5).</summary>
/// <param name="MemoryKib">Memory in KiB, 19456..1048576.</param>
/// <param name="Iterations">Passes over the memory, 1..16.</param>
/// <param name="Parallelism">Lanes, 1..16.</param>
public sealed record StretchingCost(int MemoryKib, int Iterations, int Parallelism)
{
    /// <summary>64 MiB, 3 passes, 4 lanes: RFC 9106, second recommended option.</summary>
    public static StretchingCost Default { get; } = new(65536, 3, 4);

    /// <summary>How much memory is written in all, in KiB. Lanes only share the work out.</summary>
    internal long Work => (long)MemoryKib * Iterations;

    internal static StretchingCost Of(StretchParameters kdf) => new(kdf.MemoryKib, kdf.Iterations, kdf.Parallelism);

    internal StretchParameters WithSalt(ReadOnlySpan<byte> salt) => new([.. salt], MemoryKib, Iterations, Parallelism);

    internal void ThrowIfOutOfRange()
    {
        if (WithSalt(stackalloc byte[Limits.NewSaltSize]).Fault() is { } fault)
        {
            throw new ArgumentException($"stretching: {fault}");
        }
    }
}
