namespace Custodian.Trial;

/// <summary>Hands out tokens, and stops and starts servers. Each call is a POST, because a browser then names the page's origin.</summary>
internal sealed class ControlCalls(TrialServers servers, TrialIssuer issuer)
{
    private IResult UnknownServer =>
        Refuse(StatusCodes.Status404NotFound, $"server should be one of {string.Join(", ", servers.ByName.Keys)}");

    internal void Map(WebApplication app)
    {
        app.MapPost("/token", Token);
        app.MapPost("/stop/{name}", (string name) => SwitchAsync(name, server => server.StopAsync(), "stopped"));
        app.MapPost("/start/{name}", (string name) => SwitchAsync(name, server => server.StartAsync(), "running"));
    }

    private static IResult Refuse(int status, string why) => Results.Text(why + "\n", statusCode: status);

    private IResult Token(string? user, string? server) =>
        string.IsNullOrEmpty(user) ? Refuse(StatusCodes.Status400BadRequest, "user is missing; ask for /token?user=anna&server=node-1")
        : server is null || !servers.ByName.ContainsKey(server) ? UnknownServer
        : issuer.Sign(user, server) is { } token ? Results.Text(token)
        : Refuse(StatusCodes.Status404NotFound, "with --key, only your backend signs tokens");

    private async Task<IResult> SwitchAsync(string name, Func<LoopbackServer, Task> change, string state)
    {
        if (!servers.ByName.TryGetValue(name, out LoopbackServer? server))
        {
            return UnknownServer;
        }

        await change(server);
        return Results.Text($"{name} is {state}\n");
    }
}
