namespace Custodian.Server.Tokens;

/// <summary>The result when a command reads an issuer's keys once.</summary>
/// <param name="Keys">The number of keys that can be used.</param>
/// <param name="Problem">The reason why the keys could not be read; null if they could.</param>
internal sealed record IssuerKeyProbe(string Issuer, int Keys, string? Problem)
{
    /// <summary>The provider's name for itself, if that is not the configured one.</summary>
    public string? OtherName { get; init; }

    /// <summary>The issuer whose accounts it continues; null if it has accounts of its own.</summary>
    public string? Continues { get; init; }

    /// <summary>The result in words.</summary>
    internal string Text => Continues is null ? ProviderText : $"{ProviderText}; continues {Continues}";

    private string ProviderText =>
        OtherName is null
            ? KeysText
            : $"{KeysText}; but the provider calls itself {SafeText.Quote(OtherName)}, and tokens with that name are rejected";

    private string KeysText =>
        Keys > 0 ? Quantity.Of(Keys, "usable key") : $"no usable keys, so its tokens are rejected{(Problem is { } why ? $": {why}" : "")}";

    /// <summary>Reads the file, or asks the OpenID provider, which may take ten seconds.</summary>
    internal static async Task<IssuerKeyProbe> TakeAsync(IssuerSettings issuer, CancellationToken cancellation)
    {
        try
        {
            (string keys, string? otherName) = await ReadAsync(issuer, cancellation);
            return new IssuerKeyProbe(issuer.Issuer, Jwks.Parse(keys).Count, null)
            {
                OtherName = otherName,
                Continues = issuer.Continues?.Issuer,
            };
        }
        catch (Exception failure) when (!cancellation.IsCancellationRequested)
        {
            return new IssuerKeyProbe(issuer.Issuer, 0, failure.GetBaseException().Message) { Continues = issuer.Continues?.Issuer };
        }
    }

    private static async Task<(string Keys, string? OtherName)> ReadAsync(IssuerSettings issuer, CancellationToken cancellation)
    {
        if (issuer.JwksFile is { } file)
        {
            return (await File.ReadAllTextAsync(file, cancellation), null);
        }

        (string address, string? otherName) = await OpenIdDiscovery.FindKeySetAsync(issuer, cancellation);
        return (await OpenIdDiscovery.ReadAsync(issuer, address, cancellation), otherName);
    }
}
