using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// The state of the place that keeps the user's key (custodians, service or key file), as far as it is known without a secret.
/// </summary>
/// <param name="CanGiveBack">Whether enough nodes show a record, so that the key can be recovered.</param>
/// <param name="Records">How many records of the user the nodes may hold.</param>
/// <param name="IsLocked">Whether the user's records have no attempts left.</param>
/// <param name="Shortage">Why the nodes cannot store a new key now; null if they can.</param>
internal sealed record LevelState(bool CanGiveBack, int Records, bool IsLocked, CustodyException? Shortage)
{
    /// <summary>Why the nodes cannot delete all of the user's records now; null if they can.</summary>
    internal CustodyException? ShortageToLeave { get; init; }
}

/// <summary>A root (the user's key) that was just recovered from nodes or read from a key file. The receiver must not dispose it.</summary>
/// <param name="Root">The root.</param>
/// <param name="Recovery">The recovery that returned the root; null for a key file.</param>
internal sealed record KeptRoot(SecretBytes Root, RecoverResult? Recovery = null)
{
    /// <summary>The note in the root's record that names the record it replaces; null unless that key replacement is unfinished.</summary>
    internal ReplacementTag? Unfinished { get; init; }

    /// <summary>The user's other records at the same nodes that no secret has opened. Their keys are unknown.</summary>
    internal ImmutableArray<LeftoverRecord> Unopened { get; init; } = [];
}

/// <summary>
/// A place that keeps the user's root: the custodians, the service, or a key file. A key replacement uses it to store, recover and destroy
/// roots. Each run makes its own instances.
/// </summary>
internal interface IKeyLevel : IDisposable
{
    /// <summary>Asks the nodes for the user's records. A node that has failed to end a thief's logins is treated as unavailable.</summary>
    Task<LevelState> LookAsync(LockOut? lockOut, CancellationToken cancellation);

    /// <summary>
    /// Recovers the present root. If the secret opens several roots, prefers a root that <paramref name="fits"/> accepts. Also remembers
    /// which records exist now, so that later calls destroy no record that another device adds.
    /// </summary>
    Task<KeptRoot> GiveBackAsync(Func<SecretBytes, Task<bool>> fits, CancellationToken cancellation);

    /// <summary>Asks the user for the new secret, or has them save the new key file, before <see cref="DepositAsync"/>.</summary>
    Task PrepareAsync(SecretBytes root, CancellationToken cancellation);

    /// <summary>Stores the new root. The record of the root that <see cref="GiveBackAsync"/> returned stays beside it.</summary>
    Task DepositAsync(SecretBytes root, ReplacementTag? tag, CancellationToken cancellation);

    /// <summary>Recovers the root that <see cref="DepositAsync"/> has stored, to prove that the user can get it back.</summary>
    Task<KeptRoot> RecoverAsync(CancellationToken cancellation);

    /// <summary>Destroys every record except the record of the root that was recovered last.</summary>
    Task DestroyOthersAsync(CancellationToken cancellation);

    Task DestroyAllAsync(CancellationToken cancellation);
}
