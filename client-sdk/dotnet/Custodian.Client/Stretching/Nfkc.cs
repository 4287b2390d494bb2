using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace Custodian.Client.Stretching;

/// <summary>
/// Unicode normalisation form KC by .NET. Tests first whether it works: in .NET's invariant globalization mode, the runtime
/// returns every text unchanged and reports success.
/// </summary>
/// <param name="transform">The runtime's normalisation, or another in its place.</param>
internal sealed class Nfkc(Nfkc.Transform transform)
{
    /// <summary>
    /// Writes the normalised <paramref name="source"/>, or returns false when <paramref name="destination"/> is too short.
    /// </summary>
    internal delegate bool Transform(ReadOnlySpan<char> source, Span<char> destination, out int written);

    private readonly Lazy<bool> _works = new(() => Probe(transform), LazyThreadSafetyMode.PublicationOnly);

    /// <summary>The runtime's normalisation.</summary>
    internal static Nfkc Platform { get; } =
        new(static (source, destination, out written) => source.TryNormalize(destination, out written, NormalizationForm.FormKC));

    /// <summary>Whether it normalises: a ligature, a sign that is another letter, a letter with its accent, and Hangul.</summary>
    internal bool Works => _works.Value;

    /// <summary>
    /// The normalised text in pinned memory, which the caller zeroes; the text is its first <paramref name="length"/> characters.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The text is empty.</exception>
    internal char[] Normalise(ReadOnlySpan<char> source, out int length)
    {
        ArgumentOutOfRangeException.ThrowIfZero(source.Length, nameof(source));
        for (int size = source.Length; ; size *= 2)
        {
            char[] normalised = GC.AllocateArray<char>(size, pinned: true);

            // If the array is too short, iOS reports success with no characters (pal_normalization.m in dotnet/runtime).
            if (transform(source, normalised, out length) && length > 0)
            {
                return normalised;
            }

            Zero(normalised);
        }
    }

    /// <summary>Overwrites characters with zeros.</summary>
    internal static void Zero(Span<char> characters) => CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(characters));

    private static bool Probe(Transform transform) =>
        Gives(transform, "\uFB01", "fi")
        && Gives(transform, "\u212B", "\u00C5")
        && Gives(transform, "e\u0301", "\u00E9")
        && Gives(transform, "\u1112\u1161\u11AB", "\uD55C");

    private static bool Gives(Transform transform, string source, string expected)
    {
        Span<char> normalised = stackalloc char[8];
        try
        {
            return transform(source, normalised, out int written) && normalised[..written].SequenceEqual(expected);
        }
        catch (PlatformNotSupportedException)
        {
            return false;
        }
    }
}
