using Custodian.Vault.Tests.Operators;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>No replica keeps a suspension in its memory.</summary>
[Trait("Stage", "vault")]
public sealed class SuspendedReplicaTests : TwoReplicasTests
{
    [Fact]
    public async Task Suspend_AndResume_CountAtEveryReplicaAtOnce()
    {
        Device[] devices = [_anna, At(_second, _anna)];

        Assert.Equal(0, await _folder.AccountAsync("suspend"));
        Assert.Equal(["WRONG_STATE", "WRONG_STATE"], await Task.WhenAll(devices.Select(each => Device.RefusalOf(() => each.OpenAsync()))));

        Assert.Equal(0, await _folder.AccountAsync("resume"));
        await Task.WhenAll(devices.Select(each => each.ReadAsync(_passport.Attribute)));
    }
}
