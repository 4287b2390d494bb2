using Custodian.EndToEnd.Tests.Failover.Servers;

namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>A user who remembers every answer of a node or a vault, and can compare the server's state with them.</summary>
internal abstract class User : IDisposable
{
    private readonly ReplicatedServer _server;

    protected User(Realm realm, ReplicatedServer server)
    {
        (Realm, _server, Subject) = (realm, server, realm.NewSubject());
        Line = LineTo(server.Balancer.Address);
    }

    /// <summary>The line through the balancer.</summary>
    internal Line Line { get; }

    protected Realm Realm { get; }

    protected string ServerId => _server.Id;

    protected string Subject { get; }

    internal Line LineTo(string address) =>
        new(address, Realm.CaFile, () => Realm.Issuer.TokenFor(_server.Id, Subject, claims => claims["scope"] = _server.Scope));

    /// <summary>Finds the answers that the server no longer stands by. No call of this user may be open.</summary>
    internal abstract Task<List<Finding>> CheckAsync();

    public virtual void Dispose() => Line.Dispose();
}
