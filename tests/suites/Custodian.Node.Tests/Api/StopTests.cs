using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Custodian.Node.Tests.Api;

public sealed class StopTests
{
    /// <summary>The call takes longer than a stop waits.</summary>
    [Fact]
    public async Task Call_StopHasClosedTheDatabase_IsUnavailableWithoutAWarning()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestUser user = limited.Node.NewUser();

        // The first checkpoint is stored by then. Otherwise that would fail, too.
        await Eventually.HoldsAsync(() => limited.Node.Services.GetRequiredService<CheckpointLoop>().Newest is not null);
        limited.Node.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await limited.Node.Store.DisposeAsync();

        Refused refused = await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token));

        Assert.Equal(("STORAGE_UNAVAILABLE", StatusCode.Unavailable), (refused.Reason, refused.Status));
    }
}
