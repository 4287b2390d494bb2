using Custodian.Client;

namespace Custodian.Vault;

/// <summary>The result of replacing a key. Dispose it to zero the key.</summary>
public sealed class NewKeyResult : IDisposable
{
    internal NewKeyResult(SecretBytes key) => Key = key;

    /// <summary>The user's key from now on. It opens the vault.</summary>
    public SecretBytes Key { get; }

    /// <summary>The key's record at the custodians or the service; null for a key file.</summary>
    public RecordSummary? Record { get; internal init; }

    /// <summary>Whether the user has a vault that the key opens.</summary>
    public bool HasVault { get; internal init; }

    /// <summary>
    /// Whether the vault opened only with an earlier key (<see cref="VaultClient.IsFromBeforeNewKey"/>). It was then a restored backup or a
    /// forgery, so have the user check its items.
    /// </summary>
    public bool WasFromBeforeNewKey { get; internal init; }

    /// <summary>
    /// Whether an SDK, the web app or <c>custody</c> had generated the former key. If not, the user may have used that key elsewhere, and
    /// must revoke it there.
    /// </summary>
    public bool WasFormerKeyMade { get; internal init; }

    /// <summary>
    /// Which recovery sheets of the former key were deleted, and which are left. Null without custodians, and if this call generated no new
    /// key.
    /// </summary>
    public SheetRemoval? Sheets { get; internal init; }

    /// <summary>Zeroes the key.</summary>
    public void Dispose() => Key.Dispose();
}
