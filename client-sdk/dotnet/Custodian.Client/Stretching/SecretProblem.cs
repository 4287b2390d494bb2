namespace Custodian.Client;

/// <summary>Why a user's secret is refused before anything is sent (protocol.md section 5).</summary>
public enum SecretProblem
{
    /// <summary>It is not refused.</summary>
    None,

    /// <summary>It has no characters.</summary>
    Empty,

    /// <summary>It has half of a surrogate pair: text that was cut in the middle of a character.</summary>
    UnpairedSurrogate,

    /// <summary>
    /// It has a code point for which this device knows no character, or one of the 66 noncharacters. A later version of Unicode may
    /// normalise it in another way, so the same secret could stretch to something else on another device.
    /// </summary>
    UnassignedCodePoint,

    /// <summary>
    /// It is not ASCII, and this process cannot bring it into the one form that all devices agree on (NFKC): .NET runs in invariant
    /// globalization mode, or the runtime has no such tables.
    /// </summary>
    NormalisationUnavailable,

    /// <summary>It has a character that cannot be seen or typed. Refused for new records only, unless weak secrets are allowed.</summary>
    HiddenCharacter,

    /// <summary>It begins or ends with a blank, which is easily forgotten. Refused as <see cref="HiddenCharacter"/> is.</summary>
    BlankAtEnd,

    /// <summary>It has fewer than 6 characters. Refused as <see cref="HiddenCharacter"/> is.</summary>
    TooShort,

    /// <summary>
    /// It is a sequence, such as <c>123456</c>, <c>qwerty</c> or one character over and over. Refused as <see cref="HiddenCharacter"/> is.
    /// </summary>
    Sequence,

    /// <summary>It is one of the 1,000 commonest passwords. Refused as <see cref="HiddenCharacter"/> is.</summary>
    Common,

    /// <summary>
    /// It is the public text that <see cref="ServiceCustody"/> uses in place of a secret. Always refused for new records.
    /// </summary>
    Public,
}
