namespace Custodian.Client.Tests.Secrets;

public sealed class SecretAdviceTests
{
    [Theory]
    [InlineData("four words make sense")]
    [InlineData("\uFEFFfour words make sense")]
    [InlineData("größer 🔑 x")]
    [InlineData("Zq8#mL")]
    [InlineData("zwölfe")]
    [InlineData("密码是六个字")]
    [InlineData("abcdeg")]
    public void ThrowIfWeak_SecretThatPeopleCanTypeAndNobodyGuesses_IsTaken(string secret) => SecretAdvice.ThrowIfWeak(secret);

    [Theory]
    [InlineData("", SecretProblem.Empty)]
    [InlineData("\uFEFF", SecretProblem.Empty)]
    [InlineData("Zq8#m", SecretProblem.TooShort)]
    [InlineData("\uFEFFZq8#m", SecretProblem.TooShort)]
    [InlineData("größ\u0308e", SecretProblem.TooShort)]
    [InlineData("123456", SecretProblem.Sequence)]
    [InlineData("１２３４５６", SecretProblem.Sequence)]
    [InlineData("9876543210", SecretProblem.Sequence)]
    [InlineData("78901234", SecretProblem.Sequence)]
    [InlineData("abcdef", SecretProblem.Sequence)]
    [InlineData("ZYXWVU", SecretProblem.Sequence)]
    [InlineData("абвгде", SecretProblem.Sequence)]
    [InlineData("qwerty", SecretProblem.Sequence)]
    [InlineData("QWERTZ", SecretProblem.Sequence)]
    [InlineData("lkjhgf", SecretProblem.Sequence)]
    [InlineData("йцукен", SecretProblem.Sequence)]
    [InlineData("\u00E9\u00E9\u00E9\u00E9\u00E9\u00E9\u00E9", SecretProblem.Sequence)]
    [InlineData("qweqwe", SecretProblem.Sequence)]
    [InlineData("1212121", SecretProblem.Sequence)]
    [InlineData("iloveyou", SecretProblem.Common)]
    [InlineData("Password", SecretProblem.Common)]
    [InlineData("1q2w3e4r5t", SecretProblem.Sequence)]
    [InlineData("TRUSTNO1", SecretProblem.Common)]
    public void ThrowIfWeak_SecretThatIsGuessedFirst_SaysWhy(string secret, SecretProblem problem)
    {
        UnsupportedSecretException refused = Refused(secret);

        Assert.Equal(problem, refused.Problem);
        Assert.Equal(problem != SecretProblem.Empty, refused.IsWeak);
    }

    [Theory]
    [InlineData("four\u200B words make sense", "a zero width space (U+200B)")]
    [InlineData("four \uFEFFwords make sense", "a byte-order mark (U+FEFF)")]
    [InlineData("four words\tmake sense", "a tab (U+0009)")]
    [InlineData("four wrds\u001b[D\u001b[Do make sense", "an escape character, which arrow keys send (U+001B)")]
    [InlineData("four words\u0000make sense", "a control character (U+0000)")]
    [InlineData("four words\u0085make sense", "a control character (U+0085)")]
    [InlineData("four wo\u00ADrds make sense", "a soft hyphen (U+00AD)")]
    [InlineData("\u200Ffour words make sense", "a mark of writing direction (U+200F)")]
    [InlineData("four words \u2764\uFE0F make sense", "a variation selector, which some emoji have (U+FE0F)")]
    [InlineData("four words make\u2028sense", "a line separator (U+2028)")]
    [InlineData("four words make \uF8FF sense", "a character that only some devices have (U+F8FF)")]
    [InlineData("four words \uFFFD make sense", "a replacement for a character that was lost (U+FFFD)")]
    [InlineData("four words \U000E0041make sense", "an invisible character (U+E0041)")]
    [InlineData("four\u3164words make sense", "a Hangul filler (U+3164)")]
    public void ThrowIfWeak_CharacterThatCannotBeSeenOrTyped_IsNamed(string secret, string name)
    {
        UnsupportedSecretException refused = Refused(secret);

        Assert.Equal(SecretProblem.HiddenCharacter, refused.Problem);
        Assert.Equal($"the secret has {name}, which cannot be seen or typed", refused.Message);
        Assert.StartsWith($"what you gave has {name}", SecretAdvice.AfterWrong(secret)[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("four words make sense ", "end")]
    [InlineData("four words make sense\u00A0", "end")]
    [InlineData("four words make sense\u3000", "end")]
    [InlineData(" four words make sense", "start")]
    [InlineData("\uFEFF four words make sense", "start")]
    [InlineData(" four words make sense ", "start and end")]
    public void ThrowIfWeak_BlankAtAnEnd_IsRefused(string secret, string end)
    {
        UnsupportedSecretException refused = Refused(secret);

        Assert.Equal((SecretProblem.BlankAtEnd, $"a blank at the {end} is easily forgotten"), (refused.Problem, refused.Message));
        Assert.Equal($"what you gave has a blank at the {end}: try it without", Assert.Single(SecretAdvice.AfterWrong(secret)));
    }

    [Theory]
    [InlineData("the cat's words", "an apostrophe", "’", "'")]
    [InlineData("the cat’s words", "an apostrophe", "’", "'")]
    [InlineData("say \"four\" words", "a quotation mark", "“", "\"")]
    [InlineData("say „four“ words", "a quotation mark", "“", "\"")]
    [InlineData("four-words", "a dash", "–", "-")]
    [InlineData("four–words", "a dash", "–", "-")]
    public void AfterWrong_SignThatPhonesReplace_NamesBothForms(string secret, string name, string phone, string keyboard)
    {
        string remark = Assert.Single(SecretAdvice.AfterWrong(secret));

        Assert.Equal($"the secret has {name}, and phones often type {phone} where keyboards type {keyboard}: try the other", remark);
        SecretAdvice.ThrowIfWeak(secret);
    }

    [Theory]
    [InlineData("FOUR WORDS", "is mostly in capitals: check Caps Lock")]
    [InlineData("fOUR wORDS", "is mostly in capitals: check Caps Lock")]
    [InlineData("ащгк цщквы", "has letters that are not Latin: check the keyboard layout")]
    [InlineData("f\u043Eur words", "has letters that are not Latin: check the keyboard layout")]
    public void AfterWrong_KeyboardTypedOtherLetters_SaysWhatToCheck(string secret, string what) =>
        Assert.Equal($"what you gave {what}", Assert.Single(SecretAdvice.AfterWrong(secret)));

    [Theory]
    [InlineData("four words make sense")]
    [InlineData("Zq8#mL")]
    [InlineData("größer als zwölf")]
    [InlineData("密码是六个字")]
    [InlineData("\uFEFFfour words make sense")]
    [InlineData("")]
    public void AfterWrong_NothingRemarkable_IsSilent(string secret) => Assert.Empty(SecretAdvice.AfterWrong(secret));

    private static UnsupportedSecretException Refused(string secret) =>
        Assert.Throws<UnsupportedSecretException>(() => SecretAdvice.ThrowIfWeak(secret));
}
