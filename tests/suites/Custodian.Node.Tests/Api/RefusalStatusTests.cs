using Custodian.Server.Calls;
using Grpc.Core;
using RpcStatus = Custodian.Protocol.Wire.Status;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests the encoding of refusals (protocol.md section 13).</summary>
public sealed class RefusalStatusTests
{
    /// <summary>The tests of the protocol pin the names and statuses themselves.</summary>
    [Fact]
    public void Of_EveryReason_HasItsStatusAndErrorInfo() => Assert.All(Enum.GetValues<RefusalReason>(), reason =>
        {
            (string name, int status) = (reason.WireName(), reason.StatusCode());

            RpcException refusal = RefusalStatus.Of(new Refusal(reason), Refusals.Domain, "0123456789abcdef");

            RpcStatus details = Details(refusal);
            ErrorInfo info = details.Details[0].Unpack<ErrorInfo>();
            Assert.Equal((status, name), ((int)refusal.StatusCode, refusal.Status.Detail));
            Assert.Equal((status, name, 1), (details.Code, details.Message, details.Details.Count));
            Assert.Equal((name, "custodian", "0123456789abcdef"), (info.Reason, info.Domain, info.Metadata["request_id"]));
        });

    [Fact]
    public void Of_InvalidRequest_NamesTheFieldAndWhatItShouldBe()
    {
        RpcException refusal = RefusalStatus.Of(Refusal.Invalid("header.threshold", "more than half"), Refusals.Domain, "id");

        ErrorInfo info = Details(refusal).Details[0].Unpack<ErrorInfo>();
        Assert.Equal(("header.threshold", "more than half"), (info.Metadata["field"], info.Metadata["expected"]));
        Assert.Equal("INVALID_REQUEST: header.threshold should be more than half", refusal.Status.Detail);
    }

    [Fact]
    public void Of_RefusalWithAWait_CarriesRetryInfo()
    {
        RpcException refusal = RefusalStatus.Of(
            new Refusal(RefusalReason.Delayed, RetryAfter: TimeSpan.FromMilliseconds(29_500)),
            Refusals.Domain,
            "id"
        );

        RetryInfo retry = Details(refusal).Details[1].Unpack<RetryInfo>();
        Assert.Equal(TimeSpan.FromSeconds(29.5), retry.RetryDelay.ToTimeSpan());
    }

    [Fact]
    public void Fault_OfTheProgram_SaysNothingButTheRequestId()
    {
        RpcException fault = RefusalStatus.Fault("0123456789abcdef");

        RpcStatus details = Details(fault);
        Assert.Equal((StatusCode.Internal, 1), (fault.StatusCode, details.Details.Count));
        Assert.Equal("0123456789abcdef", details.Details[0].Unpack<RequestInfo>().RequestId);
    }

    private static RpcStatus Details(RpcException refusal) =>
        RpcStatus.Parser.ParseFrom(refusal.Trailers.GetValueBytes("grpc-status-details-bin"));
}
