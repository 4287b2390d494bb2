namespace Custodian.Client.Access;

/// <summary>The parameter <c>prompt</c> of a bound login (login.md, "Who logs in"). Pure.</summary>
internal static class LoginPrompt
{
    /// <summary>Google knows no <c>prompt=login</c>. It can only let the person choose an account.</summary>
    private const string Google = "https://accounts.google.com";

    /// <summary>
    /// The provider's session outlives a logout, and would log the next person in as the former one. A logout leaves nothing on the device.
    /// So a device without a login has the provider check the person, unless the login file names another prompt.
    /// </summary>
    /// <param name="hasLogin">Whether the device has a login, also one that has ended.</param>
    /// <param name="reauthenticates">See <see cref="OpenIdTokens.Reauthenticates"/>.</param>
    /// <returns>Null for none.</returns>
    internal static string? For(CustodianLogin login, bool hasLogin, bool reauthenticates = false)
    {
        string check = login.Issuer == Google ? "select_account" : "login";
        return reauthenticates ? check : login.Bound!.Prompt ?? (hasLogin ? null : check);
    }
}
