using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Custodian.Server.Settings;

/// <summary>Reads where a server listens: an IP address and a port. An IPv6 address stands in brackets.</summary>
internal static class ListenAddress
{
    /// <summary>Reads <c>listen</c>, the address of the server itself.</summary>
    /// <setting name="listen">IP address and port, such as <c>0.0.0.0:8443</c>, or <c>[::]:8443</c> for IPv6 and IPv4. Port 0 takes a free
    /// one.</setting>
    internal static IPEndPoint ReadOwn(SettingsReader settings, int usualPort)
    {
        string text = settings.Required("listen", $"an address and port, such as 0.0.0.0:{usualPort}; port 0 takes a free one");
        return (text.Length > 0 ? Read(settings, "listen", text, usualPort) : null) ?? new IPEndPoint(IPAddress.Loopback, 0);
    }

    /// <returns>Null, and a mistake with the right form, if the text is none.</returns>
    internal static IPEndPoint? Read(SettingsReader settings, string setting, string text, int usualPort)
    {
        if (Parse(text) is { } address)
        {
            return address;
        }

        settings.Mistake(setting, $"is '{text}'; an IP address and port, such as {RightForm(text, usualPort)}");
        return null;
    }

    private static IPEndPoint? Parse(string text) =>
        Split(text) is var (host, port) && IPAddress.TryParse(host, out IPAddress? address) && IsIPv6(address) == host.StartsWith('[')
            ? new IPEndPoint(address, port)
            : null;

    private static (string Host, ushort Port)? Split(string text)
    {
        int colon = text.LastIndexOf(':');
        return colon > 0 && ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out ushort port)
            ? (text[..colon], port)
            : null;
    }

    /// <summary>The form that the operator may have meant: with brackets, or with a port.</summary>
    private static IPEndPoint RightForm(string text, int usualPort) =>
        Split(text) is var (host, port) && IPAddress.TryParse(host, out IPAddress? before) && IsIPv6(before) ? new IPEndPoint(before, port)
        : IPAddress.TryParse(text, out IPAddress? alone) && text.AsSpan().ContainsAny(".:") ? new IPEndPoint(alone, usualPort)
        : new IPEndPoint(IPAddress.Any, usualPort);

    private static bool IsIPv6(IPAddress address) => address.AddressFamily == AddressFamily.InterNetworkV6;
}
