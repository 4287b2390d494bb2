using System.Collections.Immutable;
using System.Net;
using Custodian.Cli.Commands.Deployments.Checks;

namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>The findings of <c>custody deployment check</c>. The end-to-end tests run it against real servers.</summary>
public sealed class DeploymentCheckTests
{
    private const string Issuer = "https://login.example/";
    private const string App = "https://app.example";
    private const string Policy = "Content-Security-Policy";
    private const string Allowed = "connect-src 'self' https://login.example; base-uri 'none'";
    private const string Discovery = """
        {"issuer":"https://login.example/","authorization_endpoint":"https://login.example/auth","token_endpoint":"https://login.example/token"}
        """;

    private static readonly ExpectedLogin Login = new(Issuer, "custodian", Issuer, "sub");
    private static readonly ExpectedServer Node = new("a", new Uri("https://a.example:8443"), [], [], "/call", ["b", "c"], ["b", "c", "v"]);
    private static readonly ServerFacts Facts = new(new(true, true, Issuer, "sub"), ["b", "c"], ["b", "c", "v"], IsCosigned: true);

    private static readonly ExpectedSite Site = new(
        App,
        [
            .. new[] { "/", "/a.js", "/b.js", "/c.js", "/d.js" }.Select(path => new ExpectedFile(
                path,
                Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(path))),
                ImmutableDictionary<string, string>.Empty.Add(Policy, Allowed)
            )),
        ]
    );

    [Fact]
    public void Login_ThatDiffersInAnyWay_IsWrong()
    {
        ServerFacts.Terms good = Facts.Login!;

        Assert.Equal(Verdict.Ok, ServerRules.OfLogin(Login, good).Verdict);
        AssertWrong($"does not take {Issuer};", ServerRules.OfLogin(Login, null));
        AssertWrong("the client custodian", ServerRules.OfLogin(Login, good with { TakesClient = false }));
        AssertWrong("the claim oid", ServerRules.OfLogin(Login, good with { SubjectClaim = "oid" }));
        AssertWrong("by https://former.example", ServerRules.OfLogin(Login, good with { AccountIssuer = "https://former.example" }));
        AssertWrong("no keys", ServerRules.OfLogin(Login, good with { HasKeys = false }));
    }

    [Fact]
    public void Witnesses_ThatAreMissingOrSilent_AreWrong()
    {
        Assert.Equal(Verdict.Ok, ServerRules.OfWitnesses(Node, Facts).Verdict);
        AssertWrong("does not ask c;", ServerRules.OfWitnesses(Node, Facts with { Witnesses = ["b"] }));
        AssertWrong("does not witness v;", ServerRules.OfWitnesses(Node, Facts with { Witnessed = ["b", "c"] }));
        AssertWrong("too few", ServerRules.OfWitnesses(Node, Facts with { IsCosigned = false }));
        Assert.Equal(Verdict.Unsure, ServerRules.OfWitnesses(Node with { Witnesses = [] }, Facts with { IsCosigned = false }).Verdict);
    }

    [Fact]
    public void Readiness_OfAnotherOrAnUnreadyServer_IsWrongInOneLine()
    {
        WebAnswer ready = new(HttpStatusCode.OK, ImmutableDictionary<string, string>.Empty.Add(Probes.NodeIdHeader, "a"), []);
        WebAnswer unready = ready with { Status = HttpStatusCode.ServiceUnavailable, Body = "no HSM\n  ok \u001b[2J\n"u8.ToArray() };

        Assert.Equal(Verdict.Ok, ServerRules.OfReadiness(Node, ready).Verdict);
        AssertWrong("calls itself a", ServerRules.OfReadiness(Node with { Name = "b" }, ready));
        AssertWrong("another program", ServerRules.OfReadiness(Node, ready with { Headers = [] }));
        AssertWrong("no HSM", ServerRules.OfReadiness(Node, unready));
        Assert.DoesNotContain(ServerRules.OfReadiness(Node, unready).Text, char.IsControl);
    }

    [Theory]
    [InlineData(13, true)]
    [InlineData(15, false)]
    public void Certificate_InItsLastTwoWeeks_IsUnsure(int days, bool isUnsure) =>
        Assert.Equal(
            isUnsure ? Verdict.Unsure : Verdict.Ok,
            ServerRules.OfCertificate(DateTimeOffset.UnixEpoch.AddDays(days), DateTimeOffset.UnixEpoch).Verdict
        );

    [Fact]
    public async Task Provider_ThatKnowsTheApp_IsOk() =>
        Assert.Equal([Verdict.Ok, Verdict.Ok, Verdict.Ok], (await AskProviderAsync(Discovery)).Select(finding => finding.Verdict));

    [Fact]
    public async Task Provider_WhoseNameHasALastSlashThatTheFileLacks_IsWrong() =>
        AssertWrong($"it calls itself '{Issuer}'", Assert.Single(await AskProviderAsync(Discovery, issuer: Issuer.TrimEnd('/'))));

    [Fact]
    public async Task Provider_ThatThePageCannotCall_IsWrong()
    {
        AssertWrong("allow this origin", (await AskProviderAsync(Discovery, admits: "https://other.example"))[1]);
        AssertWrong("app.login_origins", (await AskProviderAsync(Discovery.Replace("login.example/token", "tokens.example/token")))[1]);
    }

    [Fact]
    public async Task Provider_ThatSendsTheBrowserElsewhere_IsUnsure() =>
        Assert.Equal(Verdict.Unsure, (await AskProviderAsync(Discovery, back: "https://login.example/error"))[2].Verdict);

    [Fact]
    public async Task Answers_OfAnyForm_GiveFindings()
    {
        foreach (string mutant in Mutants.OfText(Discovery, Effort.Rounds(500, 50_000), "discovery"))
        {
            Assert.NotEmpty(await AskProviderAsync(mutant));
        }

        foreach (byte[] mutant in Mutants.Of(Encoding.UTF8.GetBytes(Facts.ToJson()), Effort.Rounds(2000, 200_000), "server facts"))
        {
            if (ServerFacts.Read(mutant) is { } facts)
            {
                Assert.NotEmpty(ServerRules.OfLogin(Login, facts.Login).Text + ServerRules.OfWitnesses(Node, facts).Text);
            }
        }
    }

    [Fact]
    public async Task Site_WithOtherBytesOrHeaders_IsWrong_AndThreeFilesAreNamed()
    {
        Finding[] good = await AskSiteAsync(path => Answer(path, (Policy, Allowed)));
        Finding[] changed = await AskSiteAsync(path => Answer(path == "/b.js" ? "other" : path, (Policy, path == "/" ? "" : Allowed)));
        Finding[] bare = await AskSiteAsync(path => path == "/" ? new HttpResponseMessage(HttpStatusCode.NotFound) : Answer(path));

        Assert.Equal([Verdict.Ok, Verdict.Ok], good.Select(finding => finding.Verdict));
        AssertWrong("/b.js has other bytes;", changed[0]);
        AssertWrong($"/ has another {Policy};", changed[1]);
        AssertWrong("/: it answers with status 404;", bare[0]);
        AssertWrong($"/c.js has no {Policy}, and 1 more;", bare[1]);
    }

    [Fact]
    public async Task FormerAddress_ThatLeadsElsewhereOrLacksThePublishedFiles_IsWrong()
    {
        const string path = "/setup/custodians.json";
        ExpectedSite site = Site with { Files = Site.Files.Add(new(path, Site.Files[0].Sha256, [])) };

        Finding[] good = await AskAsync(asked => asked == path ? Answer("/") : Answer("", ("Location", $"{App}/")));
        Finding[] astray = await AskAsync(_ => Answer("", ("Location", "https://other.example/")));

        Assert.Equal([Verdict.Ok, Verdict.Ok], good.Select(finding => finding.Verdict));
        AssertWrong($"does not lead to {App};", astray[0]);
        AssertWrong($"{path} has other bytes;", astray[1]);

        async Task<Finding[]> AskAsync(Func<string, HttpResponseMessage> answer)
        {
            using Web web = new(answer);
            using HttpClient http = new(web);
            return await SiteCheck.OfFormerAsync(site, "https://old.example", http, default);
        }
    }

    [Fact]
    public async Task Check_OfAFolderThatMakeHasNotWritten_NamesIt()
    {
        using TemporaryFolder folder = new();
        using Console console = new();

        Assert.Equal(2, await console.RunAsync("deployment", "check", folder.Path));
        Assert.Contains($"there is no folder {folder["current"]}", console.Messages, StringComparison.Ordinal);
    }

    private static void AssertWrong(string text, Finding finding)
    {
        Assert.Contains(text, finding.Text, StringComparison.Ordinal);
        Assert.Equal(Verdict.Wrong, finding.Verdict);
    }

    private static async Task<Finding[]> AskProviderAsync(
        string discovery,
        string issuer = Issuer,
        string admits = App,
        string back = App + "/"
    )
    {
        using Web web = new(path =>
            path == "/.well-known/openid-configuration"
                ? Answer(discovery, ("Access-Control-Allow-Origin", admits))
                : Answer("", ("Location", $"{back}?error=login_required"))
        );
        using HttpClient http = new(web);
        return await ProviderCheck.RunAsync(new ExpectedDeployment(Login with { Issuer = issuer }, [], Site), http, default);
    }

    private static async Task<Finding[]> AskSiteAsync(Func<string, HttpResponseMessage> answer)
    {
        using Web web = new(answer);
        using HttpClient http = new(web);
        return await SiteCheck.RunAsync(Site, http, default);
    }

    private static HttpResponseMessage Answer(string body, params (string Name, string Value)[] headers)
    {
        HttpResponseMessage answer = new() { Content = new StringContent(body) };
        Assert.All(headers, header => Assert.True(answer.Headers.TryAddWithoutValidation(header.Name, header.Value)));
        return answer;
    }

    /// <summary>Answers by the path, and opens no connection.</summary>
    private sealed class Web(Func<string, HttpResponseMessage> answer) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(answer(request.RequestUri!.AbsolutePath));
    }
}
