using System.Text.RegularExpressions;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Makes the links of a request, and finds one in what a person pastes. Mail and chat break a link into lines, quote it and put words around
/// it. If they change the request itself, its signature fails.
/// </summary>
internal static partial class RequestLink
{
    internal const string Scheme = "custodian-request:";

    /// <summary>The longest link that a QR code holds, in bytes.</summary>
    internal const int MaxQrSize = 2800;

    /// <summary>The longest text that is searched for a link, in characters.</summary>
    internal const int MaxTextLength = 1 << 20;

    private const int SignatureLength = 86;

    /// <summary>The link for any app.</summary>
    internal static string Of(SignedRequest request) => Scheme + request.Jws;

    /// <summary>The link that opens a web app. A browser sends the fragment to no server.</summary>
    /// <exception cref="ArgumentException">The app's address is not https, or has a fragment. Loopback may have plain http.</exception>
    internal static string Of(SignedRequest request, Uri app) =>
        app is { IsAbsoluteUri: true, Fragment: "", UserInfo: "" } and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
            ? $"{app.AbsoluteUri}#request={request.Jws}"
            : throw new ArgumentException("the app's address must begin with https://, and have no user name and no fragment", nameof(app));

    internal static bool FitsQrCode(string link) => System.Text.Encoding.UTF8.GetByteCount(link) <= MaxQrSize;

    /// <summary><see cref="Find"/>, and then <see cref="SignedRequest.CheckUsable"/>.</summary>
    internal static SignedRequest Open(string text, VaultId vault, long nowMs, bool allowTrial)
    {
        SignedRequest request = Find(text);
        request.CheckUsable(vault, nowMs, allowTrial);
        return request;
    }

    /// <summary>Finds the one request in a text. Does not check its signature.</summary>
    /// <exception cref="RequestRefusedException">The text has no request, a damaged one, or several.</exception>
    internal static SignedRequest Find(string text)
    {
        if (text.Length > MaxTextLength)
        {
            throw new RequestRefusedException(RequestFault.TooLong, "the text is too long; give only the link");
        }

        string[] links = Start().Split(string.Concat(text.Where(IsOfJws)))[1..];
        return links.Select(Read).DistinctBy(request => request.Jws).ToArray() switch
        {
            [var one] => one,
            [] when Marker().IsMatch(text) => throw Cut(),
            [] => throw new RequestRefusedException(RequestFault.NoLink, $"this is no request: a link has #request= or {Scheme} in it"),
            var several => throw new RequestRefusedException(
                RequestFault.Several,
                $"the text has {several.Length} different requests; give only one link"
            ),
        };
    }

    /// <summary>Reads what follows the start of a link. The signature has a fixed length; the rest is from the words after it.</summary>
    private static SignedRequest Read(string rest)
    {
        if (rest.Split('.', 4) is not [var header, var payload, { Length: >= SignatureLength } signature, ..])
        {
            throw Cut();
        }

        string jws = $"{header}.{payload}.{signature[..SignatureLength]}";
        try
        {
            return SignedRequest.ReadUnverified(jws);
        }
        catch (VaultFormatException wrong)
        {
            throw jws.Length > SignedRequest.MaxSize
                ? new RequestRefusedException(
                    RequestFault.TooLong,
                    $"the request is too long: more than {SignedRequest.MaxSize} bytes",
                    wrong
                )
                : new RequestRefusedException(
                    RequestFault.Damaged,
                    $"the link is cut off, changed or wrongly made ({ForeignText.Line(wrong.Message)})",
                    wrong
                );
        }
    }

    private static RequestRefusedException Cut() => new(RequestFault.Damaged, "the link is cut off; copy all of it");

    private static bool IsOfJws(char c) => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.';

    /// <summary>
    /// The place before a JWS, among the characters that a JWS can have. The colon or equals sign may have become <c>%3A</c>, <c>=3D</c> or
    /// <c>%253D</c>. The header's first digits follow, so the word "request" in a sentence is no link.
    /// </summary>
    [GeneratedRegex(@"(?:\A|(?i:request(?:(?:25)?3[AD])?))(?=eyJ)", RegexOptions.CultureInvariant)]
    private static partial Regex Start();

    [GeneratedRegex("#request=|custodian-request:", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Marker();
}
