using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Custodian.Cryptography.Tests;

/// <summary>
/// Checks that the runtime's cryptography leaves no key in freed memory. A thread gets the memory that it has freed when it allocates
/// again.
/// </summary>
public sealed class FreedMemoryTests
{
    private static readonly byte[] Scalar = new Draws("a private scalar").Bytes(P256.WordSize);

    /// <summary>Runs the search once. Otherwise its compilation would allocate the freed memory before the test looks into it.</summary>
    public FreedMemoryTests() => Assert.False(IsInFreedMemory(Scalar));

    [Fact]
    public void Sign_ByAKey_LeavesNothingOfItInWhatWasFreed()
    {
        using SigningKey key = SigningKey.Create(Scalar);
        Assert.False(IsInFreedMemory(Scalar), "after the key was made");

        key.Sign("a message"u8);

        Assert.False(IsInFreedMemory(Scalar), "after it signed");
    }

    [Fact]
    public void MultiplyX_ByASecretScalar_LeavesNothingOfItInWhatWasFreed()
    {
        using var other = SigningKey.Create(new Draws("another scalar").Bytes(P256.WordSize));

        P256.MultiplyX(Scalar, other.PublicKey[1..], new byte[P256.WordSize]);

        Assert.False(IsInFreedMemory(Scalar));
    }

    [Fact]
    public void PublicKey_OfASecretScalar_LeavesNothingOfItInWhatWasFreed()
    {
        SigningKey.Create(Scalar).Dispose();

        Assert.False(IsInFreedMemory(Scalar));
    }

    [Theory]
    [InlineData(256)]
    [InlineData(FreedMemory.Largest)]
    public void IsInFreedMemory_OfWhatWasFreedAsItIs_IsTrue(int size)
    {
        // .NET compiles a method at its first call, and allocates on this thread for that. It could take the block away from the wipe.
        FreeAndWipe(new Draws("a rehearsal"), size);

        Assert.Equal((true, false), FreeAndWipe(new Draws("a freed scalar"), size));
    }

    [Fact]
    public void ScrubAndWipe_SecretInTheFrameOfAFunctionThatHasReturned_OverwriteIt()
    {
        // The first round compiles the methods, and that overwrites the stack too.
        for (int round = 0; round < 2; round++)
        {
            LeaveOnTheStack(Scalar);
            StackMemory.Scrub();
            Assert.False(IsOnTheStack(Scalar));
            LeaveOnTheStack(Scalar);
            FreedMemory.Wipe();
            Assert.False(IsOnTheStack(Scalar));
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void LeaveOnTheStack(byte[] secret) => secret.CopyTo((stackalloc byte[12_000])[1_000..]);

    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static bool IsOnTheStack(byte[] secret) => (stackalloc byte[14_000]).IndexOf(secret) >= 0;

    /// <summary>
    /// Tells whether the search finds a freed scalar without a wipe, and after one. Each has a block of its own, because the search can
    /// move a block out of the thread's cache, where no wipe reaches it.
    /// </summary>
    private static (bool Without, bool After) FreeAndWipe(Draws draws, int size)
    {
        (byte[] first, byte[] second) = (draws.Bytes(P256.WordSize), draws.Bytes(P256.WordSize));
        Free(first, size);
        bool without = IsInFreedMemory(first);

        Free(second, size);
        FreedMemory.Wipe();
        return (without, IsInFreedMemory(second));
    }

    private static unsafe void Free(byte[] scalar, int size)
    {
        // With an empty cache, an allocation fills it. The block would then find no room there.
        NativeMemory.Free(NativeMemory.Alloc((nuint)size));
        byte* block = (byte*)NativeMemory.Alloc((nuint)size);
        scalar.CopyTo(new Span<byte>(block + 64, scalar.Length));
        NativeMemory.Free(block);
    }

    /// <summary>
    /// Allocates as many blocks of each size as the C library may keep for this thread, and searches them for the scalar in both byte
    /// orders.
    /// </summary>
    private static unsafe bool IsInFreedMemory(byte[] scalar)
    {
        ReadOnlySpan<byte> tail = scalar.AsSpan(P256.WordSize / 2);
        byte[] reversed = [.. scalar.Reverse()];
        ReadOnlySpan<byte> reversedTail = reversed.AsSpan(P256.WordSize / 2);
        bool isThere = false;
        void** held = stackalloc void*[FreedMemory.Kept];
        for (int size = FreedMemory.Smallest; size <= FreedMemory.Largest; size += FreedMemory.Step)
        {
            for (int i = 0; i < FreedMemory.Kept; i++)
            {
                held[i] = NativeMemory.Alloc((nuint)size);
                ReadOnlySpan<byte> block = new(held[i], size);
                isThere |= block.IndexOf(tail) >= 0 || block.IndexOf(reversedTail) >= 0;
            }

            for (int i = 0; i < FreedMemory.Kept; i++)
            {
                NativeMemory.Free(held[i]);
            }
        }

        return isThere;
    }
}
