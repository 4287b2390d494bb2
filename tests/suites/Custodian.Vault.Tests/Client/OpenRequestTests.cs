using System.Net;
using System.Net.Sockets;

namespace Custodian.Vault.Tests.Client;

/// <summary>A person's app believes a request only if the website that it names confirms it.</summary>
public sealed class OpenRequestTests : RequestedUserTests
{
    private const string ContactFileAddress = "https://bank.example/.well-known/custodian-contact.json";

    [Fact]
    public async Task OpenRequest_InAQuotedMessage_ShowsTheRequestAndChangesNothing()
    {
        string wrapped = string.Join("\r\n> ", (await _bank.LinkAsync()).Chunk(72).Select(line => new string(line)));

        OpenedRequest request = await _anna.OpenRequestAsync($"Dear Anna,\r\n> {wrapped}\r\nYour bank");

        Assert.Equal(("bank.example", People.Words, TimeSpan.FromDays(30)), (request.Domain, request.Terms, request.ReadFor));
        Assert.Equal([new("name", false), new("birthdate", false), new("passport", false), new("email", true)], request.Questions);
        Assert.Equal(RequestWarnings.None, request.Warnings);
        Assert.Empty(_anna.Contacts);
    }

    /// <summary>Otherwise any contact could ask in the name of any domain.</summary>
    [Fact]
    public async Task OpenRequest_OfAKnownContactInAnothersDomain_StillAsksTheSiteAndIsRefused()
    {
        AskingSite mallory = await SiteOf("mallory");
        await _anna.AddContactAsync("bank.example", mallory.Client.Invitation);
        await _anna.OpenRequestAsync(await _bank.LinkAsync());

        await AssertRefusedAsync(await mallory.LinkAsync(), VaultCause.DomainMismatch, "names another account");

        Assert.Equal([ContactFileAddress, ContactFileAddress], _bank.Fetched);
    }

    [Fact]
    public async Task OpenRequest_WithAKeyThatTheSiteDoesNotName_IsRefused()
    {
        string published = _bank.Client.InvitationJson;
        _bank.Serve = (_, _) => Task.FromResult(AskingSite.Page(published));
        await _bank.Client.ReplaceKeysAsync();

        await AssertRefusedAsync(await _bank.LinkAsync(), VaultCause.DomainMismatch, "another key");
    }

    [Fact]
    public async Task OpenRequest_SignedByAnotherThanTheAsker_IsRefused()
    {
        VaultAccount bank = Invitation.Parse(_bank.Client.Invitation).Account;
        string forged = await (await SiteOf("mallory")).LinkAsync(request => request with { Asker = bank });

        await AssertRefusedAsync(forged, VaultCause.LinkDamaged, "not signed by the key of bank.example");
    }

    [Theory]
    [InlineData("followed", VaultCause.DomainMismatch, "redirects")]
    [InlineData("missing", VaultCause.DomainMismatch, "status 404")]
    [InlineData("page", VaultCause.DomainMismatch, "no contact file")]
    [InlineData("large", VaultCause.DomainMismatch, "larger than")]
    [InlineData("busy", VaultCause.DomainUnreachable, "status 503")]
    [InlineData("broken", VaultCause.DomainUnreachable, "no route")]
    public async Task OpenRequest_WhoseSiteGivesNoContactFile_IsRefusedWithTheCause(string fault, VaultCause cause, string phrase)
    {
        _bank.Serve = (request, _) =>
        {
            request.RequestUri = fault == "followed" ? new Uri("https://bank.example/forum/17") : request.RequestUri;
            return Task.FromResult(
                fault switch
                {
                    "followed" => AskingSite.Page(_bank.Client.InvitationJson),
                    "missing" => new HttpResponseMessage(HttpStatusCode.NotFound),
                    "page" => AskingSite.Page($"<p>{_bank.Client.Invitation}</p>"),
                    "large" => AskingSite.Page(_bank.Client.InvitationJson.PadRight(ContactFile.MaxSize + 1)),
                    "busy" => new HttpResponseMessage(HttpStatusCode.ServiceUnavailable),
                    _ => throw new HttpRequestException("no route"),
                }
            );
        };

        await AssertRefusedAsync(await _bank.LinkAsync(), cause, phrase);
    }

    [Fact]
    public async Task OpenRequest_WhoseSiteIsSilent_EndsAtTheTimeLimit()
    {
        _anna = await DeviceAsync(options => options with { TimeProvider = _clock });
        _bank.Serve = (_, cancellation) =>
        {
            _clock.Advance(_vault.OptionsFor("anna").SilenceTimeout);
            return new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(Patience.Limit, cancellation);
        };

        await AssertRefusedAsync(await _bank.LinkAsync(), VaultCause.DomainUnreachable, "in time");
    }

    /// <summary>With the SDK's own handler, and a server of this test.</summary>
    [Fact]
    public async Task OpenRequest_FromLocalhost_NeedsTheOptionAndFollowsNoRedirect()
    {
        using TcpListener site = new(IPAddress.Loopback, port: 0);
        site.Start();
        var local = RequestDomain.Parse($"localhost:{((IPEndPoint)site.LocalEndpoint).Port}", allowTrial: true);
        string link = await _bank.LinkAsync(request => request with { Domain = local, Return = null });
        await AssertRefusedAsync(link, VaultCause.LocalRequest, "only in a trial");
        Assert.Empty(_bank.Fetched);
        _anna = await DeviceAsync(options => options with { AllowLocalRequests = true, NewWebHandler = null });

        Task serving = ReplyAsync(site, $"200 OK\r\nConnection: close\r\n\r\n{_bank.Client.InvitationJson}");
        Assert.Equal(local.Name, (await _anna.OpenRequestAsync(link)).Domain);
        await serving;

        serving = ReplyAsync(site, "302 Found\r\nLocation: /forum\r\nConnection: close\r\n\r\n");
        await AssertRefusedAsync(link, VaultCause.DomainMismatch, "redirects");
        await serving;
        Assert.False(site.Pending());
    }

    [Fact]
    public async Task OpenRequest_ThatCannotBeAnswered_IsRefusedBeforeAnySiteIsAsked()
    {
        string link = await _bank.LinkAsync();
        var other = VaultId.Parse("other.example");

        await AssertRefusedAsync(link[..^100], VaultCause.LinkDamaged, "cut off");
        await AssertRefusedAsync(_bank.Client.Invitation, VaultCause.LinkDamaged, "no request");
        await AssertRefusedAsync(
            await _bank.LinkAsync(r => r with { Asker = r.Asker with { Vault = other } }),
            VaultCause.OtherVault,
            "other.example"
        );
        await AssertRefusedAsync(
            await _bank.LinkAsync(r => r with { Asker = r.Asker with { Subject = "gone" } }),
            VaultCause.DomainMismatch,
            "account"
        );
        await AssertRefusedAsync(
            await _bank.LinkAsync(r => r with { Asker = r.Asker with { Subject = "anna" } }),
            VaultCause.Other,
            "your own"
        );
        _clock.Advance(TimeSpan.FromHours(2));
        await AssertRefusedAsync(link, VaultCause.RequestExpired, "expired");

        Assert.Empty(_bank.Fetched);
    }

    private static async Task ReplyAsync(TcpListener site, string response)
    {
        using TcpClient client = await site.AcceptTcpClientAsync();
        using StreamReader request = new(client.GetStream());
        while (await request.ReadLineAsync() is { Length: > 0 }) { }

        await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes($"HTTP/1.1 {response}"));
    }

    private async Task AssertRefusedAsync(string link, VaultCause cause, string phrase)
    {
        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => _anna.OpenRequestAsync(link));
        Assert.Contains(phrase, refused.Message, StringComparison.Ordinal);
        Assert.Equal((cause, cause == VaultCause.DomainUnreachable), (refused.Cause, refused.IsTransient));
    }
}
