using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>EndLogins at one of two replicas.</summary>
[Trait("Stage", "vault")]
public sealed class EndedLoginReplicaTests : TwoReplicasTests
{
    [Fact]
    public async Task EndLogins_AtOneReplica_ReachesTheOther_AlsoASecondTime()
    {
        long earlier = LoginCalls.Earlier();
        foreach (long issued in (long[])[earlier, earlier + 1])
        {
            Device thief = _second.LogInAt(issued);
            Assert.False(await thief.IsEndedAsync());

            await _first.LogInAt(issued + 1).EndLoginsAsync();

            await Eventually.HoldsAsync(thief.IsEndedAsync);
        }
    }
}
