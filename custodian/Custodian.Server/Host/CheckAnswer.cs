using Custodian.Server.Calls;
using Custodian.Server.Log;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>Answers <c>custody deployment check</c> with the <see cref="ServerFacts"/> of the running server.</summary>
internal static class CheckAnswer
{
    internal static void MapCheck(this WebApplication app) =>
        app.MapGet(ServerFacts.Path, context =>
                Results.Text(FactsOf(app.Services, context.Request.Query).ToJson(), "application/json").ExecuteAsync(context)
            )
            .GuardPlainCalls(app.Services);

    private static ServerFacts FactsOf(IServiceProvider services, IQueryCollection question)
    {
        WitnessSettings witnesses = services.GetRequiredService<WitnessSettings>();
        string? checkpoint = services.GetRequiredService<WitnessedLog>().Best?.Note.ToString();
        TrustedIssuer? issuer = services
            .GetRequiredService<TokenAccess>()
            .Issuers.FirstOrDefault(issuer => issuer.Name == question[ServerFacts.IssuerParameter]);
        return new ServerFacts(
            issuer is null ? null : TermsOf(issuer, question[ServerFacts.ClientParameter].ToString()),
            Named(witnesses.Peers.Select(peer => peer.Id!.Value)),
            Named(witnesses.Witnessed),
            WitnessReport.Of(checkpoint, services.GetRequiredService<TimeProvider>().GetUtcNow()).IsWitnessed
        );

        string[] Named(IEnumerable<NodeId> servers) =>
            [.. servers.Select(server => server.Value).Where(question[ServerFacts.ServerParameter].Contains)];
    }

    private static ServerFacts.Terms TermsOf(TrustedIssuer issuer, string client) =>
        new(
            issuer.Logins?.ClientIds.Contains(client) == true,
            issuer.Keys.Current.Count > 0,
            issuer.Tokens.Continues?.Issuer ?? issuer.Name,
            issuer.Tokens.UserClaim
        );
}
