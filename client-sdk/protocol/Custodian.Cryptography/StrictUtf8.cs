using System.Text;

namespace Custodian.Cryptography;

/// <summary>UTF-8 that throws for bytes or text that are not valid. Replacing them would give two different names the same bytes.</summary>
internal static class StrictUtf8
{
    internal static readonly UTF8Encoding Encoding = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);
}
