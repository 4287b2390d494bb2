using System.Net;

namespace Custodian.Protocol;

/// <summary>The origins that a server may admit: those of web apps, and those of apps that show their own files in a web view.</summary>
internal static class PageOrigin
{
    /// <summary>The form of such an origin, for messages.</summary>
    internal const string Form =
        "the origin of an app, such as https://app.example or capacitor://localhost, without a path or a *. "
        + "Only localhost may have another scheme than https://";

    /// <summary>Browsers define these schemes, so no app can take one. Their pages mostly have the origin <c>null</c>.</summary>
    private static readonly string[] BrowserSchemes = ["about", "blob", "data", "file", "ftp", "javascript", "ws", "wss"];

    /// <summary>The origin as a browser sends it (RFC 6454, section 6.2); null if the text is no origin, or an unsafe one.</summary>
    internal static string? Of(string text)
    {
        if (!Uri.TryCreate(text, UriKind.Absolute, out Uri? address) || !IsSecure(address) || !IsOrigin(address))
        {
            return null;
        }

        try
        {
            string host = address.HostNameType == UriHostNameType.Dns ? address.IdnHost : address.Host;
            return address.IsDefaultPort ? $"{address.Scheme}://{host}" : $"{address.Scheme}://{host}:{address.Port}";
        }
        catch (UriFormatException)
        {
            // The host has letters that no domain may have.
            return null;
        }
    }

    /// <summary>Whether the host is the device itself. That includes every name under <c>localhost</c> (RFC 6761, section 6.3).</summary>
    internal static bool IsLocal(Uri address) =>
        address.Host == "localhost"
        || (address.HostNameType == UriHostNameType.Dns && address.Host.EndsWith(".localhost", StringComparison.Ordinal))
        || (IPAddress.TryParse(address.Host, out IPAddress? number) && IPAddress.IsLoopback(number));

    // Anybody on the network can change a page that comes over plain HTTP, and browsers give such a page no WebCrypto.
    private static bool IsSecure(Uri address) =>
        address.Scheme == Uri.UriSchemeHttps || (IsLocal(address) && !BrowserSchemes.Contains(address.Scheme));

    private static bool IsOrigin(Uri address) => address is { UserInfo: "", PathAndQuery: "/", Fragment: "" };
}
