using System.Collections.Immutable;
using System.Net;
using Custodian.Server.Settings;

namespace Custodian.Server.Calls;

/// <summary>The web pages that may call a server, as <c>web:origins</c> names them.</summary>
/// <param name="Origins">Each in the form in which a browser sends it (RFC 6454, section 6.2).</param>
internal sealed record WebOrigins(ImmutableArray<string> Origins)
{
    internal static WebOrigins None { get; } = new([]);

    /// <setting name="web:origins">The origins of the web apps that may call the server, such as <c>https://app.example</c>. See
    /// <see href="docs/operators/settings.md#browsers">Browsers</see>.</setting>
    internal static WebOrigins Read(SettingsReader settings) =>
        new([.. settings.Values("web:origins").Select(item => ReadOrigin(settings, item)).OfType<string>().Distinct()]);

    internal bool Contains(string origin) => Origins.Contains(origin);

    private static string? ReadOrigin(SettingsReader settings, string item)
    {
        string text = settings.Required(item, "the origin of a web app, such as https://app.example").Trim();
        if (Uri.TryCreate(text, UriKind.Absolute, out Uri? address) && IsSecure(address) && IsOrigin(address))
        {
            string host = address.HostNameType == UriHostNameType.Dns ? address.IdnHost : address.Host;
            return address.IsDefaultPort ? $"{address.Scheme}://{host}" : $"{address.Scheme}://{host}:{address.Port}";
        }

        if (text.Length > 0)
        {
            settings.Mistake(
                item,
                $"is '{text}'; the origin of a web app, such as https://app.example, without a path or a *. Only localhost may have http://"
            );
        }

        return null;
    }

    // Anybody on the network can change a page that comes over plain HTTP, and browsers give such a page no WebCrypto.
    private static bool IsSecure(Uri address) =>
        address.Scheme == Uri.UriSchemeHttps || (address.Scheme == Uri.UriSchemeHttp && IsThisMachine(address.Host));

    private static bool IsThisMachine(string host) =>
        host == "localhost" || (IPAddress.TryParse(host, out IPAddress? address) && IPAddress.IsLoopback(address));

    private static bool IsOrigin(Uri address) => address is { UserInfo: "", PathAndQuery: "/", Fragment: "" };
}
