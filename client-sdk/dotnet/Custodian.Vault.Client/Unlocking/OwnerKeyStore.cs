namespace Custodian.Vault;

/// <summary>
/// The app's storage for one user's encrypted owner key, a text. It can be on the device or at the app's backend. Without the user's key,
/// the text reveals nothing.
/// </summary>
/// <param name="load">Gives the text that was saved last; null if there is none.</param>
/// <param name="save">Saves the text. The account calls it after each use of the secret, waits for it, and ignores its failure.</param>
public sealed class OwnerKeyStore(Func<Task<string?>> load, Func<string, Task> save)
{
    internal Func<Task<string?>> Load { get; } = load ?? throw new ArgumentNullException(nameof(load));

    internal Func<string, Task> Save { get; } = save ?? throw new ArgumentNullException(nameof(save));
}
