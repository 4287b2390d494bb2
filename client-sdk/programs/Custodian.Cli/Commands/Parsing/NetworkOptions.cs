using Custodian.Platform.Connecting;

namespace Custodian.Cli.Commands.Parsing;

/// <summary>How a command connects. Every command has the option, and it may also stand before the command's name.</summary>
internal static class NetworkOptions
{
    private const string Name = "--proxy";
    private const string Variable = "CUSTODY_PROXY";
    private const string None = "none";

    private const string CheckProxy =
        "check that the proxy runs and does not inspect TLS, and check its port, password and kind (http or socks5). To connect directly, "
        + $"which shows this device's address to the servers, add {Name} {None}";

    internal static void AddTo(RootCommand root) =>
        root.Add(
            new Option<string>(Name)
            {
                Description =
                    $"connect only through this HTTP or SOCKS 5 proxy, or directly with {None}; default: {Variable}, or else HTTPS_PROXY, ALL_PROXY or the system's proxy",
                HelpName = "URL",
                Recursive = true,
            }
        );

    /// <exception cref="CommandFailedException">The proxy's address or the timeout is wrong.</exception>
    internal static DeviceNetwork Apply(DeviceNetwork network, ParseResult parsed, CommandEnvironment environment) =>
        ChooseProxy(network, parsed.GetValue<string>(Name), environment.Variable(Variable)) with
        {
            LookupTimeout = environment.Timeouts.For(network.LookupTimeout),
            ProviderTimeout = environment.Timeouts.For(network.ProviderTimeout),
        };

    /// <summary>Adds advice to a failure that a proxy may have caused, whichever kind of server the command wanted to reach.</summary>
    internal static CommandFailedException WithProxyHint(CommandFailedException failure)
    {
        // After a wrong secret, for example, it does not matter that one custodian was not reached.
        bool nodesMatter = failure.ExitCode is ExitCode.TooFewNodes or ExitCode.TokenRefused;
        string[] causes = [failure.Message, .. failure.Nodes.Where(_ => nodesMatter).Select(node => node.Explanation)];
        string hint = failure.Hint is null ? CheckProxy : $"{failure.Hint}. Also {CheckProxy}";
        return causes.Any(cause => cause.Contains(ProxyException.Start, StringComparison.Ordinal))
            ? new(failure.ExitCode, failure.Code, failure.Message, hint) { Nodes = failure.Nodes, Details = failure.Details }
            : failure;
    }

    /// <summary>The message does not repeat the address, which may have a password.</summary>
    private static DeviceNetwork ChooseProxy(DeviceNetwork network, string? option, string? variable) =>
        (option ?? variable) switch
        {
            null or "" when option is null => network,
            None => network.Through(null),
            { } address when ProxyTunnel.Parse(address) is { } only => network.Through(only),
            _ => throw CommandFailedException.Usage(
                $"{(option is null ? Variable : Name)} is not the address of a proxy",
                $"write {ProxyTunnel.Form}; or write {None}"
            ),
        };
}
