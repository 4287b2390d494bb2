using System.Collections.Immutable;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Custodian.Server.Tokens;

/// <summary>Checks an issuer for <c>doctor</c>: its keys, its discovery, and its client ids.</summary>
internal static class IssuerExaminer
{
    /// <summary>Asks the provider, unless the keys come from a file: such a server may have no way to the provider.</summary>
    internal static async Task<IReadOnlyList<IssuerFinding>> ExamineAsync(IssuerSettings issuer, CancellationToken cancellation)
    {
        IssuerKeyProbe look = await IssuerKeyProbe.TakeAsync(issuer, cancellation);
        var keys = new IssuerFinding(
            $"keys of {issuer.Issuer}",
            look.Problem is { } problem ? IssuerFinding.Printable(problem) : $"{look.Keys} usable",
            look.Keys > 0 ? IssuerFitness.Good : IssuerFitness.Unfit
        );
        return issuer.JwksFile is not null
                ? [keys, .. Clients(issuer).Select(id => ClientTrial.NotChecked(id, "the issuer has a jwks_file"))]
            : look.Problem is not null ? [keys]
            : [keys, .. await AskProviderAsync(issuer, cancellation)];
    }

    private static ImmutableArray<string> Clients(IssuerSettings issuer) => issuer.Logins?.ClientIds ?? [];

    private static async Task<IssuerFinding[]> AskProviderAsync(IssuerSettings issuer, CancellationToken cancellation)
    {
        OpenIdConnectConfiguration metadata;
        try
        {
            metadata = await OpenIdDiscovery.ReadMetadataAsync(issuer, cancellation);
        }
        catch (Exception failure) when (!cancellation.IsCancellationRequested)
        {
            return [new($"discovery of {issuer.Issuer}", IssuerFinding.Printable(failure.GetBaseException().Message), IssuerFitness.Unfit)];
        }

        IssuerFinding discovery = DiscoveryRules.Judge(issuer, metadata);
        ImmutableArray<string> clients = discovery.Fitness == IssuerFitness.Unfit ? [] : Clients(issuer);
        return
        [
            discovery,
            .. await Task.WhenAll(clients.Select(id => ClientTrial.RunAsync(issuer, metadata.AuthorizationEndpoint, id, cancellation))),
        ];
    }
}
