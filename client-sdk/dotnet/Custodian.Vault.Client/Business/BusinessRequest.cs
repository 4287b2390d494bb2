namespace Custodian.Vault;

/// <summary>A business asks whoever opens a link for some items. The link holds all of this, so the business stores nothing for it.</summary>
/// <param name="Reference">
/// The business's own name for this request, of 1 to 128 characters. Draw a random one for each web session, and keep it there. Everybody who
/// has the link can read it.
/// </param>
/// <param name="Items">1 to 20 items.</param>
/// <param name="Terms">The words of the consent. They bind the business.</param>
/// <param name="ReadFor">How long the business can read the items after the answer.</param>
public sealed record BusinessRequest(string Reference, IReadOnlyList<RequestedItem> Items, VaultConsent Terms, TimeSpan ReadFor)
{
    /// <summary>How long a person can answer. Default one hour.</summary>
    public TimeSpan ValidFor { get; init; } = TimeSpan.FromHours(1);

    /// <summary>
    /// An address at the site's domain. After the answer, the person's app opens it with <c>#code=…</c>. Default null: the app shows the
    /// code, and the person types it in.
    /// </summary>
    public Uri? ReturnAddress { get; init; }
}

/// <summary>One item that a business asks for.</summary>
/// <param name="Kind">
/// <c>name</c>, <c>birthdate</c>, <c>address</c>, <c>email</c>, <c>phone_number</c>, <c>passport</c>, <c>id_card</c> or
/// <c>proof_of_address</c>, which apps translate; or free text of up to 100 characters.
/// </param>
/// <param name="IsOptional">Whether an answer counts without this item.</param>
public sealed record RequestedItem(string Kind, bool IsOptional = false);

/// <summary>A signed request, ready to be shown.</summary>
/// <param name="Link">The link that opens <see cref="BusinessSite.App"/>. Without an app, it begins with <c>custodian-request:</c>.</param>
/// <param name="Expires">The first moment at which an answer is too late, by the vault's clock.</param>
public sealed record BusinessLink(string Link, DateTimeOffset Expires)
{
    /// <summary>The text for a QR code with error correction L; null if the link is too long for one. Shorten the terms then.</summary>
    public string? QrText => RequestLink.FitsQrCode(Link) ? Link : null;
}
