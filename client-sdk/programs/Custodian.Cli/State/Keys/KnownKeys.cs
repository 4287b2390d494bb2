using Custodian.Cli.Secrets;
using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.State.Keys;

/// <summary>
/// Finds the key that a record holds among this device's key files. The answer cannot be outdated, because a record's key never changes.
/// </summary>
/// <param name="state">Null with <c>--set</c>.</param>
internal sealed class KnownKeys(CommandState? state, CommandEnvironment environment) : IDisposable
{
    private readonly SecretBytes?[] _inFiles =
    [
        SecretFile.TryRead(state is null ? SavedKeyFile.Remembered(environment) : state.Roots(environment).KeyFile),
        SecretFile.TryRead(KnownVault.SetUp(environment)?.Saved?.RootPath),
    ];

    /// <summary>The record's key, which the caller must not dispose; null if this device does not know it.</summary>
    /// <param name="inHand">A further key to try, such as one that was just recovered.</param>
    internal SecretBytes? Of(RecordId record, SecretBytes? inHand = null) =>
        StateFolder.Of(environment) is { } folder
            ? _inFiles.Prepend(inHand).FirstOrDefault(key => key?.WithBytes(new KeptKey(folder, record).Is) == Tristate.Yes)
            : null;

    public void Dispose() => Array.ForEach(_inFiles, key => key?.Dispose());
}
