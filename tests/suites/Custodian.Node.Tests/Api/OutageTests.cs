using Custodian.Node.Calls;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Sheets;
using Custodian.Server.Health;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Api;

/// <summary>What Describe says while the node cannot evaluate.</summary>
public sealed class OutageTests(TestNode node) : IClassFixture<TestNode>
{
    private static readonly (bool, long) Available = (false, 0);
    private static readonly (bool, long) Unavailable = (true, 30_000);

    [Theory]
    [InlineData(nameof(ReadinessPart.Hsm))]
    [InlineData(nameof(ReadinessPart.Storage))]
    [InlineData(nameof(ReadinessPart.Presence))]
    public async Task Describe_WhileANeededPartFails_MarksRecordsAndSheetsButNoTombstone(string name)
    {
        ReadinessPart part = Enum.Parse<ReadinessPart>(name);
        (TestUser user, ClientRecord first) = await node.EnrolAsync();
        await user.EnrolAsync(generation: 2, first);
        await user.Node.DeleteAsync(first.DeleteMessage(RecordState.Superseded), user.Token);
        TestSheet sheet = await TestSheet.Of(node, user).DepositAsync();

        node.Readiness.Fails(part, "it fails");
        RecordStatus[] shown = [.. (await user.DescribeAsync()).Records, await sheet.DescribeAsync()];
        node.Readiness.Holds(part);

        Assert.Equal([Unavailable, Available, Unavailable], shown.Select(Of));
        Assert.Equal([Available, Available], (await user.DescribeAsync()).Records.Select(Of));
    }

    [Theory]
    [InlineData(nameof(KeyPurpose.Seal), true)]
    [InlineData(nameof(KeyPurpose.Wrap), true)]
    [InlineData(nameof(KeyPurpose.Audit), false)]
    public async Task Describe_TokenHasAnotherVersionOfAKey_IsUnavailableIfTheRecordNeedsIt(string purpose, bool isNeeded)
    {
        (TestUser user, _) = await node.EnrolAsync();
        Outage outage = node.Services.GetRequiredService<Outage>();
        KeyInventory keys = await node.Hsm.RefreshKeysAsync();

        outage.NoteKeys(keys with { Fit = [.. keys.Fit.Select(key => $"{key.Purpose}" == purpose ? key with { Version = 2 } : key)] });
        RecordStatus lacking = Assert.Single((await user.DescribeAsync()).Records);
        outage.NoteKeys(keys);

        Assert.Equal(isNeeded ? Unavailable : Available, Of(lacking));
        Assert.Equal(Available, Of(Assert.Single((await user.DescribeAsync()).Records)));
    }

    private static (bool, long) Of(RecordStatus status) => (status.Unavailable, status.RetryAfterMs);
}
