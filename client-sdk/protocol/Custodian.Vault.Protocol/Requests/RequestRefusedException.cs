namespace Custodian.Vault.Protocol;

/// <summary>A person's app must not show this request. The message tells the person why.</summary>
internal sealed class RequestRefusedException(RequestFault fault, string message, Exception? inner = null) : FormatException(message, inner)
{
    internal RequestFault Fault { get; } = fault;
}
