namespace Custodian.Client;

/// <summary>The user who has logged in.</summary>
/// <param name="Issuer">The <c>iss</c> of the user's tokens, or the former one: see <see cref="CustodianLogin.Continues"/>.</param>
/// <param name="Subject">The claim of the tokens that names the user: see <see cref="CustodianLogin.SubjectClaim"/>.</param>
/// <param name="Name">The name to show: the user's name or address at the provider, or the subject if the provider tells neither.</param>
public sealed record OpenIdUser(string Issuer, string Subject, string Name);

/// <summary>A code that a user types on another device to log this one in.</summary>
/// <param name="Address">Where to type it.</param>
/// <param name="Code">The code.</param>
public sealed record DeviceCode(Uri Address, string Code);
