using System.Globalization;
using Custodian.Protocol.Wire;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;

namespace Custodian.Client.Testing;

/// <summary>Refusals as a node sends them (protocol.md section 13).</summary>
internal static class RefusedCall
{
    internal static RpcException Of(Refusal refusal) =>
        Because(refusal.Reason, refusal.RetryAfter, refusal.Fault?.Field, refusal.Fault?.Expected);

    internal static RpcException Because(
        RefusalReason reason,
        TimeSpan? retryAfter = null,
        string? field = null,
        string? expected = null,
        DateTimeOffset? serverTime = null
    )
    {
        ErrorInfo info = new() { Reason = reason.WireName(), Domain = Refusals.Domain };
        if (field is not null)
        {
            info.Metadata.Add("field", field);
            info.Metadata.Add("expected", expected);
        }

        if (serverTime is { } time)
        {
            info.Metadata.Add(LoginFaults.ServerTimeKey, time.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture));
        }

        Protocol.Wire.Status status = new()
        {
            Code = reason.StatusCode(),
            Details = { Any.Pack(info), Any.Pack(new RequestInfo { RequestId = "r-1" }) },
        };
        if (retryAfter is { } wait)
        {
            status.Details.Add(Any.Pack(new RetryInfo { RetryDelay = Duration.FromTimeSpan(wait) }));
        }

        return new RpcException(
            new Grpc.Core.Status((StatusCode)reason.StatusCode(), reason.WireName()),
            new Metadata { { "grpc-status-details-bin", status.ToByteArray() } }
        );
    }
}
