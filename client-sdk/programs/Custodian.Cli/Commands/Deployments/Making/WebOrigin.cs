namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The origin of an address, as a browser writes it and a Content-Security-Policy can name it.</summary>
internal static class WebOrigin
{
    /// <summary>The form of an address that has one, for messages.</summary>
    internal const string Form = "an https address whose host has only letters, digits, hyphens and dots";

    /// <summary>The origin; null if there is none. It has no character with a meaning for nginx or in a policy.</summary>
    internal static string? Of(string address)
    {
        try
        {
            return Uri.TryCreate(address, UriKind.Absolute, out Uri? uri) && uri is { Scheme: "https", Port: > 0 } && IsHost(uri)
                ? $"https://{uri.IdnHost}{(uri.IsDefaultPort ? "" : $":{uri.Port}")}"
                : null;
        }
        catch (UriFormatException)
        {
            // The host has letters that no domain may have.
            return null;
        }
    }

    /// <summary>A browser takes a host that ends in a number for an IPv4 address.</summary>
    private static bool IsHost(Uri uri) =>
        uri.HostNameType == UriHostNameType.IPv4
        || (
            uri.HostNameType == UriHostNameType.Dns
            && uri.IdnHost.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '-' or '.')
            && !uri.IdnHost.TrimEnd('.').Split('.')[^1].All(char.IsAsciiDigit)
        );
}
