namespace Custodian.Client.Access;

/// <summary>The fields of a <c>login.json</c> with <c>"bound": true</c>.</summary>
/// <param name="Scope">The parameter <c>scope</c>. It has <c>openid</c>.</param>
/// <param name="Ports">The ports that the provider may send the browser to; empty for any.</param>
/// <param name="ClientSecret">Some providers demand one of public clients too. It is no secret then.</param>
/// <param name="Prompt">The parameter <c>prompt</c>; null for none.</param>
/// <param name="NodeLife">How long the nodes are said to take a login.</param>
/// <param name="VaultLife">How long a vault is said to take a login.</param>
internal sealed record BoundLoginSettings(
    string Scope,
    ImmutableArray<int> Ports,
    string? ClientSecret,
    string? Prompt,
    TimeSpan NodeLife,
    TimeSpan VaultLife
);
