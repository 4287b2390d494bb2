namespace Custodian.Vault;

/// <summary>Keeps one text for one user, on the device or at the app's backend. Without the user's key, the text tells nothing.</summary>
/// <param name="load">Gives the text that was saved last; null if there is none.</param>
/// <param name="save">The account calls it after each use of the secret, and waits for it. If it fails, the account goes on.</param>
public sealed class OwnerKeyStore(Func<Task<string?>> load, Func<string, Task> save)
{
    internal Func<Task<string?>> Load { get; } = load ?? throw new ArgumentNullException(nameof(load));

    internal Func<string, Task> Save { get; } = save ?? throw new ArgumentNullException(nameof(save));
}
