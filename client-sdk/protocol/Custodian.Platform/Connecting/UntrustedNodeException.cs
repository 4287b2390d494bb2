using System.Security.Authentication;

namespace Custodian.Platform.Connecting;

/// <summary>A server's certificate or cipher suite is not one to trust. This failure is not transient.</summary>
/// <remarks>If a validation callback throws it, .NET wraps it in another exception. So look for it among the inner ones.</remarks>
internal sealed class UntrustedNodeException(string why) : AuthenticationException(why);
