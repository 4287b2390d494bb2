namespace Custodian.Server.Tokens;

/// <summary>The result when a command reads an issuer's keys once.</summary>
/// <param name="Keys">The number of keys that can be used.</param>
/// <param name="Problem">The reason why the keys could not be read; null if they could.</param>
internal sealed record IssuerLook(string Issuer, int Keys, string? Problem)
{
    /// <summary>The result in words.</summary>
    internal string Text =>
        Keys > 0 ? Quantity.Of(Keys, "usable key") : $"no usable keys, so its tokens are rejected{(Problem is { } why ? $": {why}" : "")}";

    /// <summary>Reads the file, or asks the OpenID provider, which may take ten seconds.</summary>
    internal static async Task<IssuerLook> TakeAsync(IssuerSettings issuer, CancellationToken cancellation)
    {
        try
        {
            return new IssuerLook(issuer.Issuer, Jwks.Parse(await ReadAsync(issuer, cancellation)).Count, null);
        }
        catch (Exception failure) when (!cancellation.IsCancellationRequested)
        {
            return new IssuerLook(issuer.Issuer, 0, failure.GetBaseException().Message);
        }
    }

    private static async Task<string> ReadAsync(IssuerSettings issuer, CancellationToken cancellation) =>
        issuer.JwksFile is { } file
            ? await File.ReadAllTextAsync(file, cancellation)
            : await OpenIdDiscovery.ReadAsync(issuer, await OpenIdDiscovery.FindKeySetAsync(issuer, cancellation), cancellation);
}
