using System.Buffers;

namespace Custodian.Cryptography;

/// <summary>Reads ids from the text of their <c>ToString</c>.</summary>
internal static class IdText
{
    /// <exception cref="FormatException">The text is no such id.</exception>
    internal static T Parse<T>(string text)
        where T : struct, IParsable<T> =>
        T.TryParse(text, provider: null, out T id) ? id : throw new FormatException($"the text is no {typeof(T).Name}");

    /// <summary>The bytes of hexadecimal digits in either letter case; empty for any other text.</summary>
    internal static byte[] ReadHex(string? text)
    {
        byte[] bytes = new byte[text.AsSpan().Length / 2];
        return Convert.FromHexString(text.AsSpan(), bytes, out _, out _) == OperationStatus.Done ? bytes : [];
    }
}
