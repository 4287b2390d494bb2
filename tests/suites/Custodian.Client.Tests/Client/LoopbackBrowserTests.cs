using System.Net;
using Custodian.Client.Access;
using Duende.IdentityModel.OidcClient.Browser;

namespace Custodian.Client.Tests.Client;

/// <summary>
/// Another user of the machine reads the address in the arguments of the program that opens the browser, and opens it too. Nobody may be
/// logged in as that user.
/// </summary>
public sealed class LoopbackBrowserTests : IDisposable
{
    private static readonly BrowserOptions s_options = new("https://login.test/authorize?state=s", "");

    private readonly HttpClient _person = NewBrowser();
    private readonly HttpClient _other = NewBrowser();

    public void Dispose()
    {
        _person.Dispose();
        _other.Dispose();
    }

    [Fact]
    public async Task Invoke_OneBrowser_GetsToTheProviderAndBack()
    {
        Uri opened = null!;
        using LoopbackBrowser browser = new(address => opened = address);
        Task<BrowserResult> login = browser.InvokeAsync(s_options);

        using HttpResponseMessage first = await _person.GetAsync(opened);
        using HttpResponseMessage again = await _person.GetAsync(opened);
        using HttpResponseMessage icon = await _person.GetAsync($"{browser.RedirectUri}favicon.ico");
        using HttpResponseMessage back = await _person.GetAsync($"{browser.RedirectUri}?code=c&state=s");

        Assert.DoesNotContain("state", opened.AbsoluteUri, StringComparison.Ordinal);
        Assert.All([first, again], answer => Assert.Equal(s_options.StartUrl, answer.Headers.Location?.AbsoluteUri));
        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.OK), (icon.StatusCode, back.StatusCode));
        Assert.Equal((BrowserResultType.Success, "?code=c&state=s"), ((await login).ResultType, (await login).Response));
    }

    [Fact]
    public async Task Invoke_AnotherBrowserWasFirst_EndsTheLogin()
    {
        Uri opened = null!;
        using LoopbackBrowser browser = new(address => opened = address);
        Task<BrowserResult> login = browser.InvokeAsync(s_options);

        (await _other.GetAsync(opened)).Dispose();
        string seen = await _person.GetStringAsync(opened);

        Assert.Contains("Another browser has opened this login", seen, StringComparison.Ordinal);
        Assert.True((await login).IsError);
    }

    /// <summary>The other user is logged in already, and could bring the answer back before the person's browser has started.</summary>
    [Fact]
    public async Task Invoke_BrowserOfAnotherUserIsFaster_IsTurnedAwayAndThePersonLogsIn()
    {
        Uri opened = null!;
        bool isForeign = true;
        using LoopbackBrowser browser = new(address => opened = address, (_, _) => isForeign);
        Task<BrowserResult> login = browser.InvokeAsync(s_options);

        using HttpResponseMessage first = await _other.GetAsync(opened);
        using HttpResponseMessage foreign = await _other.GetAsync($"{browser.RedirectUri}?code=theirs&state=s");
        isForeign = false;
        (await _person.GetAsync(opened)).Dispose();
        (await _person.GetAsync($"{browser.RedirectUri}?code=mine&state=s")).Dispose();

        Assert.All([first, foreign], answer => Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode));
        Assert.False(first.Headers.Contains("Set-Cookie"));
        Assert.Equal("?code=mine&state=s", (await login).Response);
    }

    /// <summary>The first connection is as Linux lists it; the second one is that of a program that uses IPv6 sockets.</summary>
    [Theory]
    [InlineData(40001, 1000, false)]
    [InlineData(40001, 1001, true)]
    [InlineData(40002, 1000, true)]
    [InlineData(40002, 1001, false)]
    [InlineData(40003, 1000, false)]
    [InlineData(40004, 1000, false)]
    [InlineData(40001, 0, false)]
    public void IsOfAnotherUser_OfAConnection_GoesByItsUser(int from, int self, bool expected)
    {
        string[] status = ["Name:\tcustody", $"Uid:\t{self}\t{self}\t{self}\t{self}"];
        string[] connections =
        [
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode",
            "   0: 0100007F:2329 0100007F:9C41 01 00000000:00000000 00:00000000 00000000  1002        0 4001 1 0 20 4 30 10 -1",
            "   1: 0100007F:9C41 0100007F:2329 01 00000000:00000000 00:00000000 00000000  1000        0 4002 1 0 20 4 30 10 -1",
            "   0: 0000000000000000FFFF00000100007F:9C42 0000000000000000FFFF00000100007F:2329 05 00000000:00000000 00:00000000 00000000  1001 0 1",
            "   2: 0100007F:9C43 0100007F:2329 01 00000000:00000000 00:00000000 00000000     0        0 4003 1 0 20 4 30 10 -1",
            "   3: 0100007F:9C44 0100007F:232A 01 00000000:00000000 00:00000000 00000000  1001        0 4004 1 0 20 4 30 10 -1",
        ];

        Assert.Equal(expected, LoopbackOwnerCheck.IsOfAnotherUser(status, connections, port: 9001, from));
    }

    [Fact]
    public async Task Invoke_AnswerFromAnotherBrowser_IsNotTaken()
    {
        Uri opened = null!;
        using LoopbackBrowser browser = new(address => opened = address);
        Task<BrowserResult> login = browser.InvokeAsync(s_options);
        (await _person.GetAsync(opened)).Dispose();

        using HttpResponseMessage foreign = await _other.GetAsync($"{browser.RedirectUri}?code=theirs&state=s");
        (await _person.GetAsync($"{browser.RedirectUri}?code=mine&state=s")).Dispose();

        Assert.Equal(HttpStatusCode.NotFound, foreign.StatusCode);
        Assert.Equal("?code=mine&state=s", (await login).Response);
    }

    private static HttpClient NewBrowser() => new(new HttpClientHandler { AllowAutoRedirect = false });
}
