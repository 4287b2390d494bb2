using Custodian.Protocol.Connecting;

namespace Custodian.Cli.Commands.Parsing;

/// <summary>How a command connects. Every command has the option, and it may also stand before the command's name.</summary>
internal static class NetworkOptions
{
    private const string Name = "--proxy";
    private const string Variable = "CUSTODY_PROXY";

    private static readonly string[] SystemVariables = ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"];

    internal static void AddTo(RootCommand root) =>
        root.Add(
            new Option<string>(Name)
            {
                Description = $"connect only through this HTTP or SOCKS 5 proxy; default: {Variable}",
                HelpName = "URL",
                Recursive = true,
            }
        );

    /// <exception cref="CommandFailedException">The proxy's address or the timeout is wrong.</exception>
    internal static DeviceNetwork Apply(DeviceNetwork network, ParseResult parsed, CommandEnvironment environment, Reporter reporter)
    {
        Lazy<bool> warning = new(() =>
        {
            const string Direct = "a proxy is set, but custody connects directly first, so the servers see this device's address";
            reporter.Warn(Direct, $"to use only the proxy, name it with {Name} URL, or in {Variable}");
            if (reporter.Json && !environment.AreMessagesRedirected)
            {
                reporter.Request($"custody: warning: {Direct}");
            }

            return true;
        });
        return network with
        {
            OnlyProxy = ReadProxy(parsed.GetValue<string>(Name), environment.Variable(Variable)),
            LookupTimeout = environment.Timeouts.For(network.LookupTimeout),
            ProviderTimeout = environment.Timeouts.For(network.ProviderTimeout),

            // Connections begin in parallel, and each one waits until the warning has been written.
            OnDirect = server => _ = HasProxy(server, network, environment) && warning.Value,
        };
    }

    /// <summary>The message does not repeat the address, which may have a password.</summary>
    private static ProxyTunnel? ReadProxy(string? option, string? variable) =>
        option is null && string.IsNullOrEmpty(variable)
            ? null
            : ProxyTunnel.Parse(option ?? variable!)
                ?? throw CommandFailedException.Usage(
                    $"{(option is null ? Variable : Name)} is not the address of a proxy",
                    $"write {ProxyTunnel.Form}"
                );

    private static bool HasProxy(Uri server, DeviceNetwork network, CommandEnvironment environment)
    {
        // .NET ignores a variable that it cannot read, and then names no proxy for any address.
        bool isSet = SystemVariables.Any(name => !string.IsNullOrWhiteSpace(environment.Variable(name)));
        bool isIgnored = isSet && network.FindProxy(new Uri("https://any.invalid")) is null;
        return !server.IsLoopback && (isIgnored || network.FindProxy(server) is not null);
    }
}
