namespace Custodian.Vault.Tests.Business;

/// <summary>A person whom the business has never seen, with an honest app.</summary>
internal sealed class Customer(VaultClient app) : IDisposable
{
    internal VaultClient App => app;

    /// <param name="contactFile">The file that every website serves to this person; null to ask a real site on this computer.</param>
    internal static async Task<Customer> BeginAsync(VaultOptions options, string? contactFile) =>
        new(
            await VaultClient.OpenAsync(
                RandomNumberGenerator.GetBytes(32),
                contactFile is null
                    ? options with
                    {
                        AllowLocalRequests = true,
                    }
                    : options with
                    {
                        NewWebHandler = () => new Site(contactFile),
                    }
            )
        );

    internal Task<VaultItem> PutAsync(string text, string name = "item") =>
        app.PutAsync(new MemoryStream(System.Text.Encoding.UTF8.GetBytes(text)), new VaultCard(name, "text/plain"));

    /// <param name="texts">One for each question; null leaves it out.</param>
    internal async Task<GivenAnswer> AnswerAsync(string link, params string?[] texts)
    {
        List<VaultItem?> items = [];
        foreach (string? text in texts)
        {
            items.Add(text is null ? null : await PutAsync(text, $"item {items.Count}"));
        }

        OpenedRequest request = await app.OpenRequestAsync(link);
        return await app.AnswerRequestAsync(request, items, request.Warnings);
    }

    public void Dispose() => app.Dispose();

    private sealed class Site(string contactFile) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage { Content = new StringContent(contactFile), RequestMessage = request });
    }
}
