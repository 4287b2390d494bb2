using Custodian.Node.Host;
using Custodian.Node.Tests.Host;
using Custodian.Server;
using Custodian.Server.Tokens;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Access;

/// <summary>The token check of a node, made from its settings. Its issuer has the key "a" and the client of <see cref="LoginDraft"/>.</summary>
internal sealed class LoginCheck : IDisposable
{
    private readonly SettingsFolder _settings = new();
    private readonly ServiceProvider _services;

    internal LoginCheck(params string[] settings)
    {
        WriteKeys(TestKeys.Jwks("a"));
        NodeConfiguration node = _settings.Load([$"issuers:0:client_ids={LoginDraft.Client}", .. settings]);
        IServiceCollection services = new ServiceCollection().AddLogging();
        TokenAccess.Add(services, node.Issuers, node.NodeId.Value, Clock);
        _services = services.BuildServiceProvider();
    }

    /// <summary>Starts at the time of the test vectors.</summary>
    internal TestClock Clock { get; } = new(DateTimeOffset.FromUnixTimeSeconds(1_797_563_000));

    internal TokenAccess Access => _services.GetRequiredService<TokenAccess>();

    internal async Task<AccessDecision> DecideAsync(string token)
    {
        var context = new DefaultHttpContext();
        context.Request.Headers.Authorization = $"Bearer {token}";
        return await Access.CheckAsync(context);
    }

    internal LoginDraft Draft() => new(Clock.GetUtcNow());

    /// <summary>The field that the refusal of a token names. Fails if the token is taken.</summary>
    internal async Task<string?> FieldAsync(string token)
    {
        AccessDecision decision = await DecideAsync(token);
        Assert.Null(decision.Caller);
        return decision.Refusal!.Fault?.Field;
    }

    internal void WriteKeys(string jwks) => File.WriteAllText(Path.Combine(_settings.Path, "jwks.json"), jwks);

    public void Dispose()
    {
        _services.Dispose();
        _settings.Dispose();
    }
}
