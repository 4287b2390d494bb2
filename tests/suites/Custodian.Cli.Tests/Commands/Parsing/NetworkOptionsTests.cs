using Custodian.Cli.Commands;
using Custodian.Cli.Commands.Parsing;
using Custodian.Platform.Connecting;

namespace Custodian.Cli.Tests.Commands.Parsing;

/// <summary>Tests how a command chooses its proxy. The stage networks runs commands with real proxies.</summary>
public sealed class NetworkOptionsTests
{
    private const string WayOut = "--proxy none";
    private const string ProxyFailed = "not reached: the proxy office:3128 failed: Connection refused";

    [Theory]
    [InlineData(null, "", "the system's")]
    [InlineData(null, "http://office:3128", "office:3128")]
    [InlineData(null, "none", "none")]
    [InlineData("none", "http://office:3128", "none")]
    [InlineData("socks5://tor:9050", "none", "tor:9050")]
    [InlineData("", "http://office:3128", "refused")]
    [InlineData(null, "office", "refused")]
    public async Task Proxy_OptionAndVariable_TheOptionComesFirst(string? option, string variable, string expected)
    {
        using CustodyAtHome home = new();
        using Client.Tests.Cli.Console console = new();
        string chosen = "refused";
        CommandEnvironment environment = console.CommandEnvironment(variables: ("CUSTODY_PROXY", variable)) with
        {
            UseNetwork = network => chosen = NameOfProxy(network),
        };
        string[] words = option is null ? [] : ["--proxy", option];

        int status = await CustodyCommand.RunAsync(["set", "fingerprint", home.SetFile, .. words], environment);

        Assert.Equal((expected, expected == "refused" ? ExitCode.Usage : ExitCode.Done), (chosen, status));
    }

    [Theory]
    [InlineData(ExitCode.Failed, ProxyFailed, "answered", true)]
    [InlineData(ExitCode.TooFewNodes, "too few custodians", ProxyFailed, true)]
    [InlineData(ExitCode.TooFewNodes, "too few custodians", "not reached: Connection refused", false)]
    [InlineData(ExitCode.WrongSecret, "the secret is wrong", ProxyFailed, false)]
    public void Hint_OfAFailure_NamesTheDirectWayOnlyIfTheProxyMayBeTheCause(int status, string message, string node, bool isNamed)
    {
        CommandFailedException failure = new(status, "failed", message, "try again") { Nodes = [new("node-1", "unreachable", node)] };

        CommandFailedException told = NetworkOptions.WithProxyHint(failure);

        Assert.Equal((status, message, failure.Nodes), (told.ExitCode, told.Message, told.Nodes));
        Assert.StartsWith("try again", told.Hint, StringComparison.Ordinal);
        Assert.Equal(isNamed, told.Hint!.EndsWith(WayOut, StringComparison.Ordinal));
    }

    private static string NameOfProxy(DeviceNetwork network) =>
        network.OnlyProxy?.Name ?? (network.Proxy is null ? "the system's" : network.FindProxy(new("https://node.test"))?.Host ?? "none");
}
