using System.Buffers;

namespace Custodian.Protocol;

/// <summary>The form of an address for notices (notices.md, "Addresses"). Such text is safe in a mail's header.</summary>
internal static class AddressForm
{
    internal const string Description = "a mail address in lower-case ASCII, such as name@example.com";

    /// <summary>How many present addresses an account can have.</summary>
    internal const int MostPresent = 2;

    private const int MaxLength = 254;
    private const string LettersAndDigits = "abcdefghijklmnopqrstuvwxyz0123456789";

    private static readonly SearchValues<char> OfLocalPart = SearchValues.Create(LettersAndDigits + "#$&'*+-/=?^_`{|}~");
    private static readonly SearchValues<char> OfLabel = SearchValues.Create(LettersAndDigits + "-");

    internal static bool IsValid(string text) =>
        text.Length <= MaxLength
        && text.Split('@') is [{ Length: <= 64 } local, var domain]
        && local.Split('.').All(word => word.Length > 0 && !word.AsSpan().ContainsAnyExcept(OfLocalPart))
        && domain.Split('.') is [_, .., var last] labels
        && labels.All(IsLabel)
        && !last.All(char.IsAsciiDigit);

    internal static bool IsLanguage(string text) => text.Length is 2 or 3 && text.All(char.IsAsciiLetterLower);

    private static bool IsLabel(string label) =>
        label.Length is > 0 and <= 63 && !label.AsSpan().ContainsAnyExcept(OfLabel) && label[0] != '-' && label[^1] != '-';
}
