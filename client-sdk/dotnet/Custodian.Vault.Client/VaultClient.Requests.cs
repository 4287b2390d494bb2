using Custodian.Vault.Business;

namespace Custodian.Vault;

// Requests to strangers.
public sealed partial class VaultClient
{
    /// <summary>Signs a request of a business, and returns its link. A <see cref="BusinessClient"/> of this account gets the answers.</summary>
    /// <param name="site">The business's website. It serves <see cref="InvitationJson"/>.</param>
    /// <param name="request">The request.</param>
    /// <exception cref="ArgumentException">A field is empty, too long or wrong; the message names it.</exception>
    public BusinessLink MakeRequest(BusinessSite site, BusinessRequest request) => RequestSigning.Sign(_session, site, request);
}
