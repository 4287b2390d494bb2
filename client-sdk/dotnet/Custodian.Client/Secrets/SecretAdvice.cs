using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <summary>Advice for people about a secret that they typed. It asks no node.</summary>
public static class SecretAdvice
{
    /// <summary>
    /// Refuses weak secrets. A secret is weak if it has characters that cannot be seen or typed, blanks at its ends, or fewer than 6
    /// characters. It is also weak if it is a sequence such as <c>123456</c> or one of the 1,000 commonest passwords. Enrolments do the
    /// same if <see cref="CustodianClientOptions.AllowWeakSecret"/> is false. Do not use this for the secret of a key that is enrolled
    /// already.
    /// </summary>
    /// <param name="secret">The text that the user typed. U+FEFF at its start does not count.</param>
    /// <exception cref="UnsupportedSecretException">The secret is one of these, or cannot be used at all.</exception>
    public static void ThrowIfWeak(ReadOnlySpan<char> secret)
    {
        using SecretBytes utf8 = NewSecret.Normalise(secret, allowWeak: false);
    }

    /// <summary>
    /// Hints for the message after a wrong secret, such as a blank at its end or Caps Lock. Empty if there are none.
    /// </summary>
    /// <param name="secret">The secret that was wrong. U+FEFF at its start does not count.</param>
    /// <returns>Sentences without capital and full stop. They tell which kinds of signs the secret has, so do not log them.</returns>
    public static ImmutableArray<string> AfterWrong(ReadOnlySpan<char> secret)
    {
        ReadOnlySpan<char> text = NewSecret.WithoutMark(secret);
        ImmutableArray<string>.Builder remarks = ImmutableArray.CreateBuilder<string>();
        if (HiddenCharacter.Find(text) is { } hidden)
        {
            remarks.Add($"what you gave has {hidden}, which cannot be seen: type the secret by hand");
        }

        if (NewSecret.EndWithBlank(text) is { } end)
        {
            remarks.Add($"what you gave has a blank at the {end}: try it without");
        }

        if (KeyboardMistakes.Find(text) is { } keys)
        {
            remarks.Add($"what you gave {keys}");
        }

        foreach (LookAlikeCharacters like in LookAlikeCharacters.All)
        {
            if (like.AreIn(text))
            {
                remarks.Add(
                    $"the secret has {like.Name}, and phones often type {like.Replacements[0]} where keyboards type {like.Plain}: try the other"
                );
            }
        }

        return remarks.ToImmutable();
    }
}
