using Custodian.Server.Calls;
using Custodian.Server.Log;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>Answers <c>custody deployment check</c> with the <see cref="ServerFacts"/> of the running server.</summary>
internal static class CheckAnswer
{
    internal static void MapCheck(this WebApplication app) =>
        app.MapGet(ServerFacts.Path, async context =>
            {
                ServerFacts facts = await FactsOfAsync(app.Services, context.Request.Query, context.RequestAborted);
                await Results.Text(facts.ToJson(), "application/json").ExecuteAsync(context);
            })
            .GuardPlainCalls(app.Services);

    private static async Task<ServerFacts> FactsOfAsync(
        IServiceProvider services,
        IQueryCollection question,
        CancellationToken cancellation
    )
    {
        WitnessSettings witnesses = services.GetRequiredService<WitnessSettings>();
        string? checkpoint = services.GetRequiredService<WitnessedLog>().Best?.Note.ToString();
        TrustedIssuer? issuer = services
            .GetRequiredService<TokenAccess>()
            .Issuers.FirstOrDefault(issuer => issuer.Name == question[ServerFacts.IssuerParameter]);
        return new ServerFacts(
            issuer is null ? null : await TermsOfAsync(issuer, question[ServerFacts.ClientParameter].ToString(), cancellation),
            Named(witnesses.Peers.Select(peer => peer.Id!.Value)),
            Named(witnesses.Witnessed),
            WitnessReport.Of(checkpoint, services.GetRequiredService<TimeProvider>().GetUtcNow()).IsWitnessed
        );

        string[] Named(IEnumerable<NodeId> servers) =>
            [.. servers.Select(server => server.Value).Where(question[ServerFacts.ServerParameter].Contains)];
    }

    /// <summary>If the server has no keys, it asks the provider again, as it would for a token.</summary>
    private static async Task<ServerFacts.Terms> TermsOfAsync(TrustedIssuer issuer, string client, CancellationToken cancellation) =>
        new(
            issuer.Logins?.ClientIds.Contains(client) == true,
            await issuer.Keys.FindAsync(keyId: null, cancellation) is { Count: > 0 },
            issuer.Tokens.Continues?.Issuer ?? issuer.Name,
            issuer.Tokens.UserClaim
        );
}
