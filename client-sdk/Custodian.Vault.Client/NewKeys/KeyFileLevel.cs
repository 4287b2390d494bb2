using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>The user's own file. Only they can destroy it. It copies no root, so it has none to dispose.</summary>
/// <param name="ask">The questions for the user.</param>
/// <param name="present">The content of the present file; null if the user has none.</param>
internal sealed class KeyFileLevel(NewKeyQuestions ask, SecretBytes? present) : IKeyLevel
{
    private SecretBytes? _root = present;

    public Task<LevelState> LookAsync(LockOut? lockOut, CancellationToken cancellation) =>
        Task.FromResult(new LevelState(CanGiveBack: true, Records: 1, IsLocked: false, Shortage: null));

    public Task<KeptRoot> GiveBackAsync(Func<SecretBytes, Task<bool>> fits, CancellationToken cancellation) => RecoverAsync(cancellation);

    /// <summary>The file must work before the vault gets a second root.</summary>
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
