using System.Security.Authentication;

namespace Custodian.Protocol.Connecting;

/// <summary>A server's certificate or cipher suite is not one to trust. This failure is not transient.</summary>
internal sealed class UntrustedNodeException(string why) : AuthenticationException(why);
