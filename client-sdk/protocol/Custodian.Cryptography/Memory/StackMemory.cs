using System.Runtime.CompilerServices;

namespace Custodian.Cryptography;

/// <summary>
/// Functions leave their secrets on the stack when they return. A function that computes with a secret calls <see cref="Scrub"/> before it
/// returns.
/// </summary>
internal static class StackMemory
{
    // The deepest chain of optimised frames, a scalar multiplication with its table, takes under 8 KB on x64.
    private const int Depth = 16384;

    /// <summary>Overwrites the stack below the caller's frame, and the vector registers that carry arguments.</summary>
    /// <remarks>
    /// A copy leaves its bytes in these registers, and the runtime saves them on the stack whenever it prepares a method. The parameters
    /// make the caller fill all eight with zeros.
    /// </remarks>
    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.NoOptimization)]
    internal static void Scrub(
        double v0 = 0,
        double v1 = 0,
        double v2 = 0,
        double v3 = 0,
        double v4 = 0,
        double v5 = 0,
        double v6 = 0,
        double v7 = 0
    )
    {
        Span<byte> frames = stackalloc byte[Depth];
        CryptographicOperations.ZeroMemory(frames);
    }
}
