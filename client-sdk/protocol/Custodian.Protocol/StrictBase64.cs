namespace Custodian.Protocol;

/// <summary>
/// Base64 that is exactly what <see cref="Convert.ToBase64String(byte[])"/> writes. .NET's own reader skips blanks and line ends, and ignores
/// the last character's spare bits. Then many texts would name the same key or hash.
/// </summary>
internal static class StrictBase64
{
    /// <summary>Reads a text. Null if it is empty or not exact.</summary>
    internal static byte[]? Decode(string text)
    {
        byte[] bytes = new byte[text.Length / 4 * 3];
        if (bytes.Length == 0 || !Convert.TryFromBase64String(text, bytes, out int length))
        {
            return null;
        }

        Array.Resize(ref bytes, length);
        return Convert.ToBase64String(bytes) == text ? bytes : null;
    }
}
