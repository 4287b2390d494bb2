using System.Text;

namespace Custodian.Client.Secrets;

/// <summary>
/// Prepares the secret of a new record: leaves out an editor's byte-order mark, and refuses characters that people cannot type again.
/// It always refuses <see cref="Public"/>, so that nobody has a service's level without knowing it.
/// </summary>
internal static class NewSecret
{
    /// <summary>Stands in for the secret at a service's own nodes (keys.md section 1).</summary>
    internal const string Public = "custodian/v1 the service keeps this key";

    private const char ByteOrderMark = '\uFEFF';

    private static readonly byte[] s_public = Encoding.UTF8.GetBytes(Public);

    /// <summary>The secret in its one form on all devices, for the caller to dispose.</summary>
    /// <param name="secret">The text that the user typed. The caller zeroes it.</param>
    /// <param name="allowWeak">Whether it may be hard to type again, or easy to guess.</param>
    /// <exception cref="UnsupportedSecretException">The secret is refused.</exception>
    internal static SecretBytes Normalise(ReadOnlySpan<char> secret, bool allowWeak)
    {
        ReadOnlySpan<char> text = WithoutMark(secret);
        SecretBytes utf8 = CustodianClient.Normalise(text);
        UnsupportedSecretException? refused =
            utf8.FixedTimeEquals(s_public) ? new(SecretProblem.Public)
            : allowWeak ? null
            : Weakness(text, utf8);
        if (refused is null)
        {
            return utf8;
        }

        utf8.Dispose();
        throw refused;
    }

    /// <summary>The text without U+FEFF at its start, which editors write before a text and nobody types.</summary>
    internal static ReadOnlySpan<char> WithoutMark(ReadOnlySpan<char> text) => text.TrimStart(ByteOrderMark);

    /// <summary>Finds blanks at the <c>start</c>, the <c>end</c>, or the <c>start and end</c> of a text; null if there are none.</summary>
    internal static string? EndWithBlank(ReadOnlySpan<char> text) =>
        text.IsEmpty
            ? null
            : (char.IsWhiteSpace(text[0]), char.IsWhiteSpace(text[^1])) switch
            {
                (true, true) => "start and end",
                (true, false) => "start",
                (false, true) => "end",
                _ => null,
            };

    /// <summary>Why a secret is hard to type again, or easy to guess; null if it is neither.</summary>
    internal static UnsupportedSecretException? Weakness(ReadOnlySpan<char> text, SecretBytes utf8) =>
        HiddenCharacter.Find(text) is { } hidden
            ? new(SecretProblem.HiddenCharacter, $"the secret has {hidden}, which cannot be seen or typed")
        : EndWithBlank(text) is { } end ? new(SecretProblem.BlankAtEnd, $"a blank at the {end} is easily forgotten")
        : EasyGuess.Find(utf8) is var problem and not SecretProblem.None ? new(problem)
        : null;
}
