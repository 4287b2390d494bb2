using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>Checks answers against protocol.md section 13.</summary>
internal static class Documented
{
    /// <summary>
    /// The reason of a refusal. Fails the test if section 13 lists no such reason of a healthy node, or lists another status for it.
    /// </summary>
    /// <param name="status">The gRPC status.</param>
    /// <param name="details">The trailer grpc-status-details-bin, if there was one.</param>
    /// <param name="what">The request, for the failure message.</param>
    internal static string Refusal(StatusCode status, byte[]? details, object what)
    {
        Assert.True(details is not null, $"{status} without details, for {what}");
        ErrorInfo? why = Protocol
            .Wire.Status.Parser.ParseFrom(details)
            .Details.SingleOrDefault(d => d.Is(ErrorInfo.Descriptor))
            ?.Unpack<ErrorInfo>();
        Assert.True(why is { Domain: Refusals.Domain }, $"{status} without a reason, for {what}");
        Assert.True(
            Refusals.TryParse(why.Reason, out RefusalReason reason)
                && reason <= RefusalReason.Overloaded
                && reason.StatusCode() == (int)status,
            $"{why.Reason} with {status}, for {what}"
        );
        return why.Reason;
    }
}
