using System.Net;
using System.Text.RegularExpressions;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Opens a page and fills in the forms of a login server until no form is left.</summary>
internal sealed partial class PersonAtBrowser(string name, string? code = null) : IDisposable
{
    private readonly HttpClient _http = new(new HttpClientHandler { CookieContainer = new CookieContainer() }) { Timeout = Patience.Limit };

    /// <summary>Opens a page. Returns the text of the last page.</summary>
    internal async Task<string> OpenAsync(Uri address)
    {
        (Uri at, string html) = await ReadAsync(_http.GetAsync(address));
        while (Form().Match(html) is { Success: true } form)
        {
            var target = new Uri(at, WebUtility.HtmlDecode(form.Groups["action"].Value));
            using FormUrlEncodedContent filled = new(Input().Matches(form.Value).Select(Fill));
            (at, html) = await ReadAsync(_http.PostAsync(target, filled));
        }

        return html;
    }

    private static async Task<(Uri Address, string Html)> ReadAsync(Task<HttpResponseMessage> answer)
    {
        using HttpResponseMessage page = await answer;
        string html = await page.Content.ReadAsStringAsync();
        Assert.True(page.IsSuccessStatusCode, $"{page.StatusCode} {html}");
        return (page.RequestMessage!.RequestUri!, html);
    }

    public void Dispose() => _http.Dispose();

    private KeyValuePair<string, string> Fill(Match input)
    {
        string field = Name().Match(input.Value).Groups["name"].Value;
        string given = WebUtility.HtmlDecode(Value().Match(input.Value).Groups["value"].Value);
        return KeyValuePair.Create(
            field,
            field switch
            {
                "login" => name,
                "password" => "a password",
                "user_code" when given.Length == 0 => code ?? "",
                _ => given,
            }
        );
    }

    [GeneratedRegex("""<form[^>]* action="(?<action>[^"]+)".*?</form>""", RegexOptions.Singleline)]
    private static partial Regex Form();

    [GeneratedRegex("<input.*?>", RegexOptions.Singleline)]
    private static partial Regex Input();

    [GeneratedRegex(""" name="(?<name>[^"]+)" ?""")]
    private static partial Regex Name();

    [GeneratedRegex(""" value="(?<value>[^"]*)" ?""")]
    private static partial Regex Value();
}
