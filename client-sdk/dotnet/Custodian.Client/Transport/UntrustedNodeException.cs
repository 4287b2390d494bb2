using System.Security.Authentication;

namespace Custodian.Client.Transport;

/// <summary>
/// A node's certificate or cipher suite is not one to trust. Travels from the TLS connection to <see cref="FailureReading"/>; not
/// transient.
/// </summary>
internal sealed class UntrustedNodeException(string why) : AuthenticationException(why);
