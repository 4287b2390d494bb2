using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>A secret of the custodians that a walk asks for.</summary>
public enum WhichSecret
{
    /// <summary>
    /// The secret that recovers the key now. If a replacement was interrupted and the new secret already works, it is the new secret.
    /// </summary>
    Present,

    /// <summary>The secret from before the theft. It is asked for when an interrupted replacement continues with the new secret.</summary>
    Former,

    /// <summary>The new secret.</summary>
    New,
}

/// <summary>The questions that the SDK asks the user while it replaces their key. To stop the replacement, throw.</summary>
public sealed class NewKeyQuestions
{
    /// <summary>Offers a key as a file. Returns whether the user has that file now.</summary>
    public required Func<KeyToSave, CancellationToken, Task<bool>> SaveKey { get; init; }

    /// <summary>
    /// Asks for a secret; needed for custodians. The SDK reads the characters until the walk ends, so zero them afterwards. A wrong secret
    /// ends the walk with a <see cref="WrongSecretException"/>.
    /// </summary>
    public Func<WhichSecret, CancellationToken, Task<ReadOnlyMemory<char>>>? Secret { get; init; }

    /// <summary>
    /// Gives a recovery from the custodians that the app makes itself, or has just made. The app disposes it after the walk. Default null:
    /// the walk asks for <see cref="WhichSecret.Present"/>.
    /// </summary>
    public Func<CancellationToken, Task<RecoverResult>>? Recover { get; init; }

    /// <summary>
    /// Has the user save the new key, and pick that file again; needed for <see cref="RootHolder.Own"/>. Returns the file's content, which
    /// the SDK disposes.
    /// </summary>
    public Func<SecretBytes, CancellationToken, Task<SecretBytes>>? NewFile { get; init; }

    /// <summary>
    /// Asked if a record seems to be from an interrupted replacement. A thief who knows a secret can fake such a record. Returns whether
    /// the user chose its secret after the theft, and no device was stolen since. Default no: the walk begins again.
    /// </summary>
    public Func<RecordSummary, CancellationToken, Task<bool>>? IsOwnWalk { get; init; }

    /// <summary>
    /// These recovery sheets hold the present key, so the walk will delete them. Returns whether it may go on. It is asked before the
    /// questions about keys to save, and only if there are such sheets. Default yes.
    /// </summary>
    public Func<ImmutableArray<SheetSummary>, CancellationToken, Task<bool>>? DeleteSheets { get; init; }

    /// <summary>Returns whether the walk may destroy these records, which the secret does not open. Default no: the walk stops.</summary>
    public Func<ImmutableArray<LeftoverRecord>, CancellationToken, Task<bool>>? GiveUpOthers { get; init; }
}
