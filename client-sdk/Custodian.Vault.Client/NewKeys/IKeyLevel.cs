using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>What a level shows without a secret.</summary>
/// <param name="CanGiveBack">Whether enough nodes show a record.</param>
/// <param name="Records">How many records it may have.</param>
/// <param name="IsLocked">Whether its record has no attempts left.</param>
/// <param name="Shortage">Why it cannot store a root now; null if it can.</param>
internal sealed record LevelState(bool CanGiveBack, int Records, bool IsLocked, CustodyException? Shortage)
{
    /// <summary>Why it cannot destroy all its roots now; null if it can.</summary>
    internal CustodyException? ShortageToLeave { get; init; }
}

/// <summary>A root that has just come from its level. The level disposes it.</summary>
/// <param name="Root">The root.</param>
/// <param name="Recovery">Its recovery; null for a file.</param>
internal sealed record KeptRoot(SecretBytes Root, RecoverResult? Recovery = null)
{
    /// <summary>The replacement tag of an unfinished walk.</summary>
    internal ReplacementTag? Unfinished { get; init; }

    /// <summary>The records beside it that nobody has opened.</summary>
    internal ImmutableArray<LeftoverRecord> Unopened { get; init; } = [];
}

/// <summary>A level, as the walk sees it: it can store a root, give it back, and destroy it. It lives as long as one walk.</summary>
internal interface IKeyLevel : IDisposable
{
    /// <summary>Looks at its nodes. A node that has failed to end the logins counts as missing.</summary>
    Task<LevelState> LookAsync(LockOut? lockOut, CancellationToken cancellation);

    /// <summary>Of several roots, it gives one that fits. From now on, it destroys only the records that were there at this call.</summary>
    Task<KeptRoot> GiveBackAsync(Func<SecretBytes, Task<bool>> fits, CancellationToken cancellation);

    /// <summary>Asks the user for all that <see cref="DepositAsync"/> needs.</summary>
    Task PrepareAsync(SecretBytes root, CancellationToken cancellation);

    /// <summary>Stores a root, beside the one that it gave back.</summary>
    Task DepositAsync(SecretBytes root, ReplacementTag? tag, CancellationToken cancellation);

    /// <summary>Gives the deposited root back.</summary>
    Task<KeptRoot> RecoverAsync(CancellationToken cancellation);

    /// <summary>Keeps only the root that it gave back last.</summary>
    Task DestroyOthersAsync(CancellationToken cancellation);

    Task DestroyAllAsync(CancellationToken cancellation);
}
