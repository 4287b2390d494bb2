using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Why a key is offered as a file.</summary>
public enum WhichKey
{
    /// <summary>The walk replaces and destroys it. It may open something that the new key does not.</summary>
    Former,

    /// <summary>The same secret opens it beside the present key, and the walk destroys it too.</summary>
    Other,

    /// <summary>It is the new key, and the walk has failed in its last steps. A thief may still replace it where it is kept.</summary>
    New,
}

/// <summary>A key that the user should have as a file.</summary>
public sealed class KeyToSave
{
    private readonly Func<CancellationToken, Task<SecretBytes>>? _read;

    internal KeyToSave(WhichKey which, bool isRequired, SecretBytes key) => (Which, IsRequired, Key) = (which, isRequired, key);

    internal KeyToSave(bool isRequired, RecordId record, Func<CancellationToken, Task<SecretBytes>> read) =>
        (Which, IsRequired, UnreadRecord, _read) = (WhichKey.Former, isRequired, record, read);

    /// <summary>Why it is offered.</summary>
    public WhichKey Which { get; }

    /// <summary>Whether the walk stops if the user does not save it.</summary>
    public bool IsRequired { get; }

    /// <summary>
    /// The key's record, if <see cref="ReadAsync"/> must ask for the former secret; else null. The walk that was broken off has then
    /// offered this key already.
    /// </summary>
    public RecordId? UnreadRecord { get; }

    /// <summary>The key; null while nobody has read it.</summary>
    internal SecretBytes? Key { get; private set; }

    /// <summary>Gives the key. The SDK disposes it. After a wrong secret, call it again.</summary>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="CustodyException">The former secret does not open its record.</exception>
    public async Task<SecretBytes> ReadAsync(CancellationToken cancellation = default) =>
        Key ??= await _read!(cancellation).ConfigureAwait(false);
}
