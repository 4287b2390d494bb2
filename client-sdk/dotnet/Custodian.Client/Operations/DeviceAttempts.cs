using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Custodian.Client.Transport;
using Microsoft.Extensions.Logging;

namespace Custodian.Client.Operations;

/// <summary>
/// The tries of this device, in the app's store. If the store fails, the recovery goes on, and the tries are reported as another device's.
/// </summary>
internal sealed class DeviceAttempts(IAttemptStore store, ILogger log)
{
    /// <summary>Remembers a try by its blinded point, before it is sent.</summary>
    internal void Remember(ReadOnlySpan<byte> blinded)
    {
        byte[] digest = SHA256.HashData(blinded);
        Guarded(() =>
        {
            store.Add(digest);
            return true;
        });
    }

    /// <summary>Whether a node's digest of a blinded point is that of a try of this device.</summary>
    internal bool Knows(ReadOnlyMemory<byte> digest) => Guarded(() => store.Contains(digest.Span));

    [SuppressMessage(
        "Design",
        "CA1031:Do not catch general exception types",
        Justification = "the application's own code may throw anything"
    )]
    private bool Guarded(Func<bool> call)
    {
        try
        {
            return call();
        }
        catch (Exception failure)
        {
            ClientLog.AttemptStoreFailed(log, failure.GetType().Name);
            return false;
        }
    }
}
