namespace Custodian.Vault.Business;

/// <summary>Turns a business's request into its link.</summary>
internal static class RequestSigning
{
    /// <exception cref="ArgumentException">The domain is wrong.</exception>
    internal static RequestDomain DomainOf(BusinessSite site)
    {
        ArgumentNullException.ThrowIfNull(site);
        try
        {
            return RequestDomain.Parse(site.Domain ?? "", site.AllowLocalhost);
        }
        catch (VaultFormatException wrong)
        {
            throw new ArgumentException(wrong.Message, nameof(site), wrong);
        }
    }

    /// <exception cref="ArgumentException">A field breaks the format; the message names it.</exception>
    internal static BusinessLink Sign(VaultSession session, BusinessSite site, BusinessRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        session.Calls.RequireLogin();
        ArgumentOutOfRangeException.ThrowIfLessThan(request.ValidFor, TimeSpan.FromSeconds(1));
        RequestDomain domain = DomainOf(site);
        using Keyring keyring = session.OpenKeyring();
        try
        {
            SignedRequest signed = Draft(session.Account, domain, request, session.NowMs).Sign(keyring.Signing);
            string link = site.App is { } app ? RequestLink.Of(signed, app) : RequestLink.Of(signed);
            return new BusinessLink(link, VaultTime.Of(signed.Request.Expires));
        }
        catch (VaultFormatException wrong)
        {
            throw new ArgumentException(wrong.Message, nameof(request), wrong);
        }
    }

    private static ConsentRequest Draft(VaultAccount asker, RequestDomain domain, BusinessRequest request, long nowMs) =>
        new(
            asker,
            domain,
            request.Reference,
            [.. request.Items.Select(item => new RequestItem(item.Kind, item.IsOptional))],
            request.Terms.At(nowMs),
            (long)request.ReadFor.TotalMilliseconds,
            request.ReturnAddress is { } address ? domain.ReturnOf(address) : null,
            nowMs,
            nowMs + (long)request.ValidFor.TotalMilliseconds
        );
}
