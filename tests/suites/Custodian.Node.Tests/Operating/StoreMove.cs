using Custodian.Node.Tests.Storage;
using Custodian.Node.Verify;
using Custodian.Server.Host;
using Custodian.Server.Operating;

namespace Custodian.Node.Tests.Operating;

/// <summary>Moves the database of a <see cref="StoreFolder"/>, whose secrets need no HSM.</summary>
internal sealed class StoreMove(StoreFolder folder, MoveRequest order) : MoveFlow(order, "audit")
{
    internal override IEnumerable<string> Advice => [];

    protected override (string Name, long CreatedMs) ReadOwner(Sql sql)
    {
        NodeIdentity identity = NodeDatabase.ReadIdentity(sql);
        return (identity.Node.Value, identity.CreatedMs);
    }

    protected override Task PrepareAsync(DisposalStack opened, CancellationToken cancellation) => Task.CompletedTask;

    protected override Task<bool> VerifyAsync(CancellationToken cancellation)
    {
        using NodeSecrets secrets = folder.Secrets();
        var verifier = new DatabaseVerifier(Copy, secrets, new VerificationProgress(_ => { }, TimeProvider.System));
        return Task.FromResult(verifier.Run(cancellation).IsSound);
    }
}
