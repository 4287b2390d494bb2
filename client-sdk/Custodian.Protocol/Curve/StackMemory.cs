using System.Runtime.CompilerServices;

namespace Custodian.Protocol;

/// <summary>
/// Functions leave their secrets on the stack when they return. A function that computes with a secret calls <see cref="Scrub"/> before it
/// returns.
/// </summary>
internal static class StackMemory
{
    // The deepest chain of optimised frames, hash-to-curve down to a multiplication, takes under 3 KB on x64.
    private const int Depth = 16384;

    /// <summary>Overwrites the stack below the caller's frame.</summary>
    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.NoOptimization)]
    internal static void Scrub()
    {
        Span<byte> frames = stackalloc byte[Depth];
        CryptographicOperations.ZeroMemory(frames);
    }
}
