namespace Custodian.Vault;

/// <summary>The website of a business that asks people for items.</summary>
/// <param name="Domain">
/// The site's DNS name, such as <c>bank.example</c>. A person's app shows it, and fetches <see cref="ContactFilePath"/> from it.
/// </param>
public sealed record BusinessSite(string Domain)
{
    /// <summary>
    /// The path at which the site serves <see cref="BusinessClient.GetContactFileAsync"/>: as <c>application/json</c>, with
    /// <c>Access-Control-Allow-Origin: *</c>, and without a redirect.
    /// </summary>
    public const string ContactFilePath = ContactFile.Path;

    /// <summary>
    /// The https address of the web app in which people answer. Default null: links begin with <c>custodian-request:</c>.
    /// </summary>
    public Uri? App { get; init; }

    /// <summary>Whether the domain may be <c>localhost:PORT</c>, with plain http. Only for trials. Default false.</summary>
    public bool AllowLocalhost { get; init; }
}
