namespace Custodian.Vault.Protocol;

/// <summary>A grant as the vault gives it to its reader. Nothing in it is checked.</summary>
/// <param name="Grant">The JWS.</param>
/// <param name="Consent">The reader's copy of the consent.</param>
/// <param name="ArrivedMs">The time at which the vault took the grant, in Unix ms of its clock.</param>
internal sealed record ArrivedGrant(string Grant, string Consent, long ArrivedMs);
