using System.IO.Pipelines;
using Custodian.Node.Witnessing;
using Custodian.Server.Log;
using Microsoft.AspNetCore.Http;

namespace Custodian.Node.Tests.Witnessing;

public sealed class WitnessEndpointsTests
{
    /// <summary>Such a request occupies a place that witnesses need, and a stranger can send it.</summary>
    [Fact]
    public async Task Answer_BodyThatNeverEnds_IsRefusedAfterTwoSeconds()
    {
        var clock = new TestClock();
        var context = new DefaultHttpContext { Request = { Body = new Pipe().Reader.AsStream() } };
        Task answer = WitnessEndpoints.AnswerAsync(
            context,
            (_, _) => Task.FromResult(new WitnessReply(200, "")),
            TimeSpan.FromSeconds(30),
            clock
        );
        Assert.False(answer.IsCompleted);

        clock.Advance(TimeSpan.FromSeconds(2));

        await answer;
        Assert.Equal(StatusCodes.Status408RequestTimeout, context.Response.StatusCode);
    }
}
