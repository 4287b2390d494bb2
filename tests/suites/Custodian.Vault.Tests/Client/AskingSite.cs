using System.Net;
using Custodian.Vault.Accounts;

namespace Custodian.Vault.Tests.Client;

/// <summary>
/// A business with an account and a website. It signs whatever request a test wants, and no call to the site leaves the process.
/// </summary>
internal sealed class AskingSite : IDisposable
{
    internal const string Domain = "bank.example";

    private readonly VaultSession _session;

    private AskingSite(VaultClient client, VaultSession session)
    {
        (Client, _session) = (client, session);
        Serve = (_, _) => Task.FromResult(Page(Client.InvitationJson));
    }

    internal VaultClient Client { get; }

    /// <summary>Answers each call to any website. By default it gives the business's contact file.</summary>
    internal Func<HttpRequestMessage, CancellationToken, Task<HttpResponseMessage>> Serve { get; set; }

    /// <summary>The addresses that were fetched.</summary>
    internal List<string> Fetched { get; } = [];

    internal static async Task<AskingSite> StartAsync(VaultOptions options, string user) =>
        new(
            await VaultClient.OpenAsync(People.RootOf(user), options),
            await AccountOpening.OpenAsync(People.RootOf(user), options with { Store = new MemoryVaultStore() }, default)
        );

    internal static HttpResponseMessage Page(string text) => new(HttpStatusCode.OK) { Content = new StringContent(text) };

    internal HttpMessageHandler NewHandler() => new Handler(this);

    /// <summary>A link that asks for name, date of birth and passport, and optionally for an email address. It lasts an hour.</summary>
    internal async Task<string> LinkAsync(Func<ConsentRequest, ConsentRequest>? change = null)
    {
        var request = new ConsentRequest(
            _session.Account,
            RequestDomain.Parse(Domain, allowTrial: false),
            "application-17",
            [new("name"), new("birthdate"), new("passport"), new("email", IsOptional: true)],
            People.Words.At(0),
            (long)TimeSpan.FromDays(30).TotalMilliseconds,
            $"https://{Domain}/back",
            _session.NowMs,
            Client.Now.AddHours(1).ToUnixTimeMilliseconds()
        );
        using Keyring keyring = await OpenKeyringAsync();
        return RequestLink.Of((change?.Invoke(request) ?? request).Sign(keyring.Signing), new Uri("https://app.example/"));
    }

    /// <summary>The answers that have arrived whole, by the rule of a business.</summary>
    internal async Task<IReadOnlyList<WholeAnswer>> TakeAnswersAsync()
    {
        using Keyring keyring = await OpenKeyringAsync();
        return AnswerRule
            .Take(
                from received in _session.Received.Grants
                let arrived = new ArrivedGrant(received.Grant, received.Consent.ToStringUtf8(), _session.NowMs)
                select AnswerRule.Check(arrived, _session.Account, keyring.ReadingKeys(_session.Account.Vault), keyring.Signing.Public)
            )
            .Whole;
    }

    public void Dispose()
    {
        Client.Dispose();
        _session.Dispose();
    }

    private async Task<Keyring> OpenKeyringAsync()
    {
        await _session.SynchroniseAsync(default);
        return _session.OpenKeyring();
    }

    private sealed class Handler(AskingSite site) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            site.Fetched.Add(request.RequestUri!.AbsoluteUri);
            return site.Serve(request, cancellationToken);
        }
    }
}
