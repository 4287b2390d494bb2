namespace Custodian.Protocol;

/// <summary>Reads the language of mails from a tag or a locale (notices.md, "Addresses").</summary>
internal static class LanguageTag
{
    /// <summary>The language of a person who has named none.</summary>
    internal const string Default = "en";

    /// <summary><c>de</c> for <c>DE</c>, <c>de-CH</c> and <c>de_DE.UTF-8</c>. Null if the text names no language, as <c>C.UTF-8</c>.</summary>
    internal static string? Read(string text)
    {
        string first = text.Trim().Split('-', '_', '.', '@')[0];
        string language = first.ToLowerInvariant();
        return first.All(char.IsAscii) && AddressForm.IsLanguage(language) ? language : null;
    }
}
