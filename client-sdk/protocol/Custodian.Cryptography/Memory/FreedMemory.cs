using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Custodian.Cryptography;

/// <summary>
/// Overwrites freed native memory. OpenSSL frees copies of private keys without clearing them, and glibc keeps freed blocks for each
/// thread. Custodian.Hsm compiles this file too, so it stands alone.
/// </summary>
internal static unsafe class FreedMemory
{
    // The sizes that glibc keeps for a thread, and no fewer of each than it keeps in any of its releases.
    internal const int Smallest = 24;
    internal const int Largest = 1032;
    internal const int Step = 16;
    internal const int Kept = 16;

    private const int StackDepth = 16384;

    /// <summary>
    /// Overwrites the blocks that this thread has freed, by asking for as many of each size as may be kept, and the stack below the
    /// caller's frame. About 40 microseconds.
    /// </summary>
    internal static void Wipe()
    {
        WipeStack();
        Span<nint> held = stackalloc nint[Kept];
        for (var size = Smallest; size <= Largest; size += Step)
        {
            for (var i = 0; i < Kept; i++)
            {
                held[i] = (nint)NativeMemory.Alloc((nuint)size);
                CryptographicOperations.ZeroMemory(new Span<byte>((void*)held[i], size));
            }
            for (var i = 0; i < Kept; i++)
            {
                NativeMemory.Free((void*)held[i]);
            }
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.NoOptimization)]
    private static void WipeStack()
    {
        Span<byte> frames = stackalloc byte[StackDepth];
        CryptographicOperations.ZeroMemory(frames);
    }
}
