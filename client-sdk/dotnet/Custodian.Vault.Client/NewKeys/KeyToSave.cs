using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Why a key is offered as a file.</summary>
public enum WhichKey
{
    /// <summary>The key is being replaced, and will be destroyed. It may open data that the new key does not open.</summary>
    Former,

    /// <summary>The user's secret opens this key as well as the present key. The replacement destroys both.</summary>
    Other,

    /// <summary>
    /// The key is the new key, and the replacement has failed in its last steps. A thief may still be able to overwrite it at the nodes.
    /// </summary>
    New,
}

/// <summary>A key that the user should have as a file.</summary>
public sealed class KeyToSave
{
    private readonly Func<CancellationToken, Task<SecretBytes>>? _read;

    internal KeyToSave(WhichKey which, bool isRequired, SecretBytes key) => (Which, IsRequired, Key) = (which, isRequired, key);

    internal KeyToSave(bool isRequired, RecordId record, Func<CancellationToken, Task<SecretBytes>> read) =>
        (Which, IsRequired, UnreadRecord, _read) = (WhichKey.Former, isRequired, record, read);

    /// <summary>Why the key is offered as a file.</summary>
    public WhichKey Which { get; }

    /// <summary>Whether the key replacement stops if the user does not save this key.</summary>
    public bool IsRequired { get; }

    /// <summary>
    /// The record that holds the key, if <see cref="ReadAsync"/> must first ask for the former secret; else null. This happens when an
    /// interrupted replacement continues.
    /// </summary>
    public RecordId? UnreadRecord { get; }

    /// <summary>The key; null until <see cref="ReadAsync"/> has recovered it from its record.</summary>
    internal SecretBytes? Key { get; private set; }

    /// <summary>
    /// Returns the key, which the SDK disposes. It may ask for the former secret. If that secret is wrong, call this method again.
    /// </summary>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="CustodyException">The former secret does not open its record.</exception>
    public async Task<SecretBytes> ReadAsync(CancellationToken cancellation = default) =>
        Key ??= await _read!(cancellation).ConfigureAwait(false);
}
