using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// Keeps the root in the user's own key file. Only the user can delete that file, so the methods that destroy do nothing. The class copies
/// no root, so it has nothing to dispose.
/// </summary>
/// <param name="ask">The questions for the user.</param>
/// <param name="present">The content of the present file; null if the user has none.</param>
internal sealed class KeyFileLevel(NewKeyQuestions ask, SecretBytes? present) : IKeyLevel
{
    private SecretBytes? _root = present;

    public Task<LevelState> LookAsync(LockOut? lockOut, CancellationToken cancellation) =>
        Task.FromResult(new LevelState(CanGiveBack: true, Records: 1, IsLocked: false, Shortage: null));

    public Task<KeptRoot> GiveBackAsync(Func<SecretBytes, Task<bool>> fits, CancellationToken cancellation) => RecoverAsync(cancellation);

    /// <summary>
    /// Has the user save the new root as a file, and checks the file's content. The vault gets the new root only afterwards, so it never
    /// depends on a file that was saved wrongly.
    /// </summary>
    public async Task PrepareAsync(SecretBytes root, CancellationToken cancellation)
    {
        using SecretBytes file = await ask.NewFile!(root, cancellation).ConfigureAwait(false);
        using var spellings = RootSpellings.Of(file.Span);
        if (!file.FixedTimeEquals(root) && !spellings.Contains(root.Span))
        {
            throw new NewKeyException(NewKeyObstacle.WrongKey);
        }
    }

    public Task DepositAsync(SecretBytes root, ReplacementTag? tag, CancellationToken cancellation)
    {
        _root = root;
        return Task.CompletedTask;
    }

    public Task<KeptRoot> RecoverAsync(CancellationToken cancellation) => Task.FromResult(new KeptRoot(_root!));

    public Task DestroyOthersAsync(CancellationToken cancellation) => Task.CompletedTask;

    public Task DestroyAllAsync(CancellationToken cancellation) => Task.CompletedTask;

    public void Dispose() { }
}
