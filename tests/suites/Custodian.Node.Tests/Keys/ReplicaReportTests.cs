using Custodian.Node.Keys;

namespace Custodian.Node.Tests.Keys;

public sealed class ReplicaReportTests
{
    private static readonly TokenKey First = new(KeyPurpose.Wrap, 1, "01");
    private static readonly TokenKey Second = new(KeyPurpose.Wrap, 2, "02");
    private static readonly byte[] Report = ReplicaKeys.ReportOf(new KeyInventory([First, Second], [First]));

    [Fact]
    public void Sees_AnotherKeyOfItsNewestVersion_IsFalse()
    {
        ReplicaKeys replica = ReplicaKeys.Of("a replica", Report);

        Assert.True(replica.Sees(First));
        Assert.True(replica.Sees(Second));
        Assert.False(replica.Sees(Second with { Identity = "ff" }));
        Assert.False(replica.Sees(Second with { Version = 3 }));
    }

    [Fact]
    public void Sees_BeforeTheFirstReport_IsFalse() => Assert.False(ReplicaKeys.Of("a replica", []).Sees(First));
}
