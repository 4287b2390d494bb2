using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.Cli.Tests.Commands.Vault.Sharing;

/// <summary><c>custody vault contact add NAME DOMAIN</c>: a business has its invitation on its own website.</summary>
public sealed class BusinessContactTests : IAsyncLifetime
{
    private const string Domain = "bank.example";
    private const string WellKnown = "/.well-known/custodian-contact.json";

    /// <summary>Websites without an invitation, each with the reason that the command gives.</summary>
    private static readonly Dictionary<string, Action<TestWebServer>> BadWebsites = new()
    {
        ["the server sends us to another one, elsewhere.example"] = site =>
            site.Redirects[WellKnown] = $"https://elsewhere.example{WellKnown}",
        ["the server sends us to another one, bank.example"] = site => site.Redirects[WellKnown] = $"http://{Domain}{WellKnown}",
        ["it is larger than 1024 KiB"] = site => site.Files[WellKnown] = new string(' ', (1024 * 1024) + 1),
        ["there is no such file"] = _ => { },
        ["that is no invitation"] = site => site.Files[WellKnown] = "{}",
    };

    private readonly X509Certificate2 _authority = TestCertificate.Authority();
    private readonly List<string> _visited = [];
    private TestVault _vault = null!;
    private TestWebServer _website = null!;
    private CustodyWithVault _anna = null!;
    private string _invitation = "";

    public async ValueTask InitializeAsync()
    {
        _vault = await TestVault.StartAsync();
        _website = await TestWebServer.StartAsync(TestCertificate.IssuedBy(_authority, Domain));
        _anna = new CustodyWithVault(_vault.OptionsFor("anna"), "anna") { Web = () => BrowserThatTrusts(_authority) };
        using var bank = new CustodyWithVault(_vault.OptionsFor("bank"), "bank");
        await bank.DoAsync("contact", "--publish", bank.Folder["contact.json"]);
        _invitation = await File.ReadAllTextAsync(bank.Folder["contact.json"]);
    }

    public async ValueTask DisposeAsync()
    {
        await _website.DisposeAsync();
        await _vault.DisposeAsync();
        _anna.Dispose();
        _authority.Dispose();
    }

    [Fact]
    public async Task Add_OfADomain_ReadsTheInvitationOnItsWebsite()
    {
        _website.Redirects[WellKnown] = "/contact";
        _website.Files["/contact"] = _invitation;
        Assert.Equal("bank", (await _anna.DoAsync("contact", "add", "My bank", Domain)).GetProperty("subject").GetString());
        Assert.All(_visited, host => Assert.Equal(Domain, host));
    }

    public static TheoryData<string> Reasons => [.. BadWebsites.Keys];

    [Theory]
    [Trait("Stage", "client")]
    [MemberData(nameof(Reasons))]
    public async Task Add_OfADomainWithoutAnInvitation_AddsNobody(string why)
    {
        BadWebsites[why](_website);

        await AssertRefusedAsync(why);
        Assert.Equal([Domain], _visited);
    }

    [Fact]
    public async Task Add_OfADomainWithACertificateOfAStranger_AddsNobody()
    {
        _website.Files[WellKnown] = _invitation;
        using X509Certificate2 another = TestCertificate.Authority("CN=another authority");
        _anna.Web = () => BrowserThatTrusts(another);
        await AssertRefusedAsync("certificate");
    }

    private async Task AssertRefusedAsync(string why)
    {
        (int status, _, string messages) = await _anna.SayAsync(["contact", "add", "My bank", Domain]);
        Assert.NotEqual(0, status);
        Assert.Contains(why, messages, StringComparison.Ordinal);
        Assert.Empty((await _anna.DoAsync("contact")).GetProperty("contacts").EnumerateArray());
    }

    /// <summary>The way of <c>custody</c> to web servers. Every name leads to the website on loopback.</summary>
    private SocketsHttpHandler BrowserThatTrusts(X509Certificate2 authority) =>
        new()
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            SslOptions = new SslClientAuthenticationOptions
            {
                CertificateChainPolicy = new X509ChainPolicy
                {
                    TrustMode = X509ChainTrustMode.CustomRootTrust,
                    CustomTrustStore = { authority },
                    RevocationMode = X509RevocationMode.NoCheck,
                    DisableCertificateDownloads = true,
                },
            },
            ConnectCallback = async (context, cancellation) =>
            {
                _visited.Add(context.DnsEndPoint.Host);
                var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(IPAddress.Loopback, _website.Address.Port, cancellation);
                return new NetworkStream(socket, ownsSocket: true);
            },
        };
}
