using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>One person's answer to one request, with exactly one grant for each item that the person answered.</summary>
/// <param name="Grants">In the order of the request's items; never empty.</param>
internal sealed record WholeAnswer(ImmutableArray<AnsweredGrant> Grants)
{
    internal ObjectHash Id => Grants[0].AnswerId;

    /// <summary>The vault's word. A business recognises a customer by this and <see cref="Signing"/> together.</summary>
    internal VaultAccount Owner => Grants[0].Grant.Owner;

    internal PublicJwk Signing => Grants[0].Answer.Signing;

    internal SignedRequest Request => Grants[0].Answer.Request;

    internal ReturnCode Code => Grants[0].Answer.Code;

    internal StatedLevel Level => Grants[0].Answer.Level;

    /// <summary>The time at which the vault took the last grant, in Unix ms of its clock.</summary>
    internal long ArrivedMs => Grants.Max(grant => grant.ArrivedMs);
}
