using Custodian.Protocol.Sets;
using Custodian.Server.Calls;

namespace Custodian.Node.Host;

/// <summary>Tells anybody which set this node follows. That is its operator's vote on a change of the set.</summary>
internal static class SetAnswer
{
    internal static void MapFollowedSet(this WebApplication app, NodeConfiguration configuration) =>
        app.MapGet(FollowedSet.Path, context =>
            {
                string asked = context.Request.Query[FollowedSet.Parameter].ToString();
                return Results
                    .Text($"{FollowedSet.Answer(asked, configuration.Sets, configuration.Witnesses.Sets)}\n")
                    .ExecuteAsync(context);
            })
            .GuardPlainCalls(app.Services);
}
