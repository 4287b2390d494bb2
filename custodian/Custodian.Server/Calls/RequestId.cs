using System.Security.Cryptography;

namespace Custodian.Server.Calls;

/// <summary>The random id of a call. A user's refusal and the server's log line both have it.</summary>
internal static class RequestId
{
    /// <summary>The response trailer that carries it.</summary>
    internal const string Trailer = "x-request-id";

    private const int Digits = 16;

    /// <summary>16 random lower-case hexadecimal digits: drawn here, so that no caller can put words into the log.</summary>
    internal static string Draw() => RandomNumberGenerator.GetHexString(Digits, lowercase: true);
}
