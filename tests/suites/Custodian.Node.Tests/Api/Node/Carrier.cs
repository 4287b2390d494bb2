namespace Custodian.Node.Tests.Api.Node;

/// <summary>The ways in which a call can travel.</summary>
public enum Carrier
{
    Grpc,
    WebOverHttp1,
    WebOverHttp2,
}
