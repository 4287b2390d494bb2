using System.Security.Cryptography.X509Certificates;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <summary>Asks a node or a vault, first as <c>custody</c> does, and then as a browser does.</summary>
internal static class ServerCheck
{
    /// <param name="browser">Trusts the roots of this system.</param>
    internal static async Task<Finding[]> RunAsync(
        ExpectedDeployment deployment,
        ExpectedServer server,
        HttpClient browser,
        CommandEnvironment environment,
        CancellationToken cancellation
    )
    {
        CertificateCheck check = new(server.Address, server.Pins, server.Authorities, environment.Time);
        (string? Refusal, DateTimeOffset Ends) shown = default;
        using SocketsHttpHandler handler = new() { AllowAutoRedirect = false };
        handler.SslOptions.CertificateChainPolicy = check.ChainPolicy();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
        {
            var own = certificate as X509Certificate2;
            shown = (check.WhyNot(own, chain, errors), own?.NotAfter ?? default(DateTimeOffset));
            return shown.Refusal is null;
        };
        using HttpClient http = WebAnswer.NewClient(handler, environment);

        WebAnswer ready = await WebAnswer.OfAsync(http, new Uri(server.Address, Probes.ReadyPath), cancellation);
        if (ready.Failure is { } failure)
        {
            return [shown.Refusal is { } why ? Finding.Wrong("certificate", why) : Finding.Wrong("state", $"not reached: {failure}")];
        }

        List<Finding> findings =
        [
            ServerRules.OfReadiness(server, ready),
            ServerRules.OfCertificate(shown.Ends, environment.Time.GetUtcNow()),
        ];
        string question = ServerFacts.Question(
            deployment.Login.Issuer,
            deployment.Login.ClientId,
            deployment.Servers.Select(other => other.Name)
        );
        WebAnswer answer = await WebAnswer.OfAsync(http, new Uri(server.Address, question), cancellation);
        findings.AddRange(
            answer.Problem is null && ServerFacts.Read(answer.Body) is { } facts
                ? [ServerRules.OfLogin(deployment.Login, facts.Login), ServerRules.OfWitnesses(server, facts)]
                : [Finding.Unsure("settings", $"issuer and witnesses are not checked: {answer.Problem ?? "its answer has another form"}")]
        );
        if (deployment.Site?.Origin is { } origin)
        {
            Uri call = new(server.Address, server.CallPath);
            findings.Add(ServerRules.OfOrigin(origin, await WebAnswer.OfAsync(browser, call, cancellation, origin, HttpMethod.Options)));
        }

        return [.. findings];
    }
}
