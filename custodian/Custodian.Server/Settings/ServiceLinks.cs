using System.Text.RegularExpressions;

namespace Custodian.Server.Settings;

/// <summary>
/// Tells the variables that Kubernetes sets in every pod for each Service. Those of a Service named <c>custodian</c>, or
/// <c>custodian-node-1</c>, begin as the settings do.
/// </summary>
internal static partial class ServiceLinks
{
    internal static bool Contains(string variable, string value) =>
        Name().IsMatch(variable) || (Port().IsMatch(variable) && Url().IsMatch(value));

    [GeneratedRegex("_(SERVICE_HOST|SERVICE_PORT(_[A-Z0-9_]+)?|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)$")]
    private static partial Regex Name();

    [GeneratedRegex("_PORT$")]
    private static partial Regex Port();

    [GeneratedRegex("^(tcp|udp|sctp)://")]
    private static partial Regex Url();
}
