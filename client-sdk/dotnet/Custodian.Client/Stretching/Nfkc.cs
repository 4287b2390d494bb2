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
    internal delegate bool Transform(ReadOnlySpan<char> source, Span<char> destination, out int written, NormalizationForm form);

    private readonly Lazy<bool> _works = new(() => Probe(transform), LazyThreadSafetyMode.PublicationOnly);

    /// <summary>The runtime's normalisation.</summary>
    internal static Nfkc Platform { get; } = new(StringNormalizationExtensions.TryNormalize);

    /// <summary>Whether it normalises a ligature, a sign that is another letter, an accent, half-width Katakana, and Hangul.</summary>
    internal bool Works => _works.Value;

    /// <summary>
    /// The normalised text in pinned memory, which the caller zeroes; the text is its first <paramref name="length"/> characters.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The text is empty.</exception>
    internal char[] Normalise(ReadOnlySpan<char> source, out int length) => Normalise(transform, source, out length);

    /// <summary>Overwrites characters with zeros.</summary>
    internal static void Zero(Span<char> characters) => CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(characters));

    /// <summary>
    /// These two steps are the definition of NFKC. On iOS, the single step does not compose the characters that it has mapped.
    /// </summary>
    private static char[] Normalise(Transform transform, ReadOnlySpan<char> source, out int length)
    {
        ArgumentOutOfRangeException.ThrowIfZero(source.Length, nameof(source));
        char[] decomposed = Apply(transform, source, NormalizationForm.FormKD, out length);
        try
        {
            return Apply(transform, decomposed.AsSpan(..length), NormalizationForm.FormC, out length);
        }
        finally
        {
            Zero(decomposed);
        }
    }

    private static char[] Apply(Transform transform, ReadOnlySpan<char> source, NormalizationForm form, out int length)
    {
        for (int size = source.Length; ; size *= 2)
        {
            char[] normalised = GC.AllocateArray<char>(size, pinned: true);

            // If the array is too short, iOS reports success with no characters (pal_normalization.m in dotnet/runtime).
            if (transform(source, normalised, out length, form) && length > 0)
            {
                return normalised;
            }

            Zero(normalised);
        }
    }

    private static bool Probe(Transform transform) =>
        Gives(transform, "\uFB01", "fi")
        && Gives(transform, "\u212B", "\u00C5")
        && Gives(transform, "e\u0301", "\u00E9")
        && Gives(transform, "\uFF76\uFF9E", "\u30AC")
        && Gives(transform, "\u1112\u1161\u11AB", "\uD55C");

    private static bool Gives(Transform transform, string source, string expected)
    {
        try
        {
            return Normalise(transform, source, out int length).AsSpan(..length).SequenceEqual(expected);
        }
        catch (PlatformNotSupportedException)
        {
            return false;
        }
    }
}
