using System.Net;
using System.Text.RegularExpressions;

namespace Custodian.Vault.Tests.Business;

/// <summary>A browser without scripts at the sample bank: it keeps cookies, follows redirects and sends forms.</summary>
internal sealed partial class Browser(Uri site) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = site, Timeout = Patience.Limit };

    internal HttpClient Http => _http;

    internal Task<string> ReadAsync(string path) => _http.GetStringAsync(path);

    /// <summary>Opens a page, sends its form, and returns the next page.</summary>
    internal async Task<string> SubmitAsync(string path, string field = "nothing", string value = "")
    {
        string token = FormToken().Match(await ReadAsync(path)).Groups[1].Value;
        using var form = new FormUrlEncodedContent([new("__RequestVerificationToken", token), new(field, value)]);
        using HttpResponseMessage next = await _http.PostAsync(path, form);
        return await next.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }

    /// <summary>Begins an application, and returns its link.</summary>
    internal async Task<string> BeginAsync() => WebUtility.HtmlDecode(Link().Match(await SubmitAsync("/")).Groups[1].Value);

    public void Dispose() => _http.Dispose();

    [GeneratedRegex("""name="__RequestVerificationToken"[^>]* value="([^"]*)""")]
    private static partial Regex FormToken();

    [GeneratedRegex("""id="link" href="([^"]*)""")]
    private static partial Regex Link();
}
