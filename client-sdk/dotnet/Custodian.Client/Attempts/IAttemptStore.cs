namespace Custodian.Client;

/// <summary>
/// Remembers the tries that a device made, so that only those of other devices are reported. A try is known by a digest of 32 bytes, which
/// is random and says nothing about the secret. Called from several threads at once, and before every try: it must be quick. If it throws,
/// the client logs that and goes on.
/// </summary>
public interface IAttemptStore
{
    /// <summary>Remembers a try that is about to be made. May forget the oldest of a thousand or more.</summary>
    void Add(ReadOnlySpan<byte> digest);

    /// <summary>Whether this device made a try.</summary>
    bool Contains(ReadOnlySpan<byte> digest);
}
