using Custodian.Node.Tests.Api.Node;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>
/// gRPC counts a deadline on the real clock. On a busy machine the call may end before it reaches the stall, which would then hold the next
/// call. So no other test shares this node.
/// </summary>
public sealed class CallDeadlineTests(TestNode node) : IClassFixture<TestNode>, IDisposable
{
    public void Dispose() => Assert.Empty(node.Log.TakeWarnings());

    /// <summary>A gRPC client would end the call by itself. This one only sends the deadline, so the node must end the call.</summary>
    [Fact]
    public async Task Call_DeadlineOver_IsDeadlineExceeded()
    {
        TestUser user = node.NewUser();
        ClientRecord record = await user.EnrolAsync();
        byte[] message = record.Evaluate(AttemptId.Draw()).ToByteArray();
        using var request = new ByteArrayContent(RequestFramingTests.Frame(message));
        request.Headers.ContentType = new("application/grpc");
        node.Http.DefaultRequestHeaders.Add("authorization", user.Token.GetValue("authorization"));
        node.Http.DefaultRequestHeaders.Add("grpc-timeout", "200m");
        node.Hsm.StallAdmission();

        using HttpResponseMessage late = await node.Http.PostAsync(new Uri("custodian.v1.Custody/Evaluate", UriKind.Relative), request);

        Assert.Equal(StatusCode.DeadlineExceeded, Enum.Parse<StatusCode>(RequestFramingTests.Trailer(late, "grpc-status")));
        Assert.Equal([AuditKind.Deposited, AuditKind.Activated], await user.AuditedAsync());
    }
}
