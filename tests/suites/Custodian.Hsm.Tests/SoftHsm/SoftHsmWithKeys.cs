namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>A token that has the node's keys.</summary>
public sealed class SoftHsmWithKeys : SoftHsmToken, IAsyncLifetime
{
    private TokenKey? nextSeal;

    internal IReadOnlyList<TokenKeyDescription> Keys { get; private set; } = [];

    /// <summary>
    /// The node's keys and a second seal key. The second one is made at the first use, in a process that has the token open.
    /// </summary>
    internal IReadOnlyList<TokenKey> Rotated => [.. Made ?? [], nextSeal ??= TokenVersions.MakeInSoftHsm(KeyPurpose.Seal, 2)];

    public async ValueTask InitializeAsync() => Keys = await CreateKeysAsync();

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }
}
