using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>The state of a user before unlocking (keys.md section 4).</summary>
public enum AccountStatus
{
    /// <summary>A server did not say what it holds. Never treat the user as new.</summary>
    Unknown,

    /// <summary>The user has neither a key nor a vault.</summary>
    New,

    /// <summary>The user has a key. The level says what unlocks it.</summary>
    Locked,
}

/// <summary>So many custodians have closed that no secret gives the key back. Offer a key file and a sheet.</summary>
public enum KeyLoss
{
    /// <summary>No custodian shows a key, and all of the user's custodians may have closed.</summary>
    Possible,

    /// <summary>Some custodians show the key, and too many of the others are gone.</summary>
    Certain,
}

/// <summary>The result of <see cref="CustodianAccount.LookAsync"/>.</summary>
/// <param name="Status">Whether the user is new.</param>
/// <param name="Level">If locked: who keeps the key. So the user needs their secret, only their login, or their key file.</param>
/// <param name="Start">The number of the fresh start that this state is about, or 0.</param>
public sealed record AccountState(AccountStatus Status, RootHolder? Level = null, int Start = 0)
{
    /// <summary>At the custodians: the attempts that are left, the delay, and attempts from elsewhere.</summary>
    public AccountDescription? Description { get; init; }

    /// <summary>If new: false after a fresh start, and if the service keeps a locked key.</summary>
    public bool MayUseService { get; init; }

    /// <summary>With <see cref="RootHolder.Own"/>: whether custodians have lost the key; null if they have not.</summary>
    public KeyLoss? Loss { get; init; }

    /// <summary>If unknown: the failure.</summary>
    public Exception? Error { get; init; }

    /// <summary>The fresh starts, if this device must ask for the number. See <see cref="CustodianAccount.ChooseStart"/>.</summary>
    public ImmutableArray<KeptStart> StartsToChoose { get; init; } = [];
}

/// <summary>
/// A key at the custodians. The first has the number 0. Its date comes from the device that stored it, and nobody has checked it.
/// </summary>
public sealed record KeptStart(int Number, DateTimeOffset? Created);

/// <summary>
/// The user's fresh starts: the number that this device uses, the keys that the custodians keep, and the numbers that are free.
/// </summary>
public sealed record AccountStarts(int Present, ImmutableArray<KeptStart> Kept, ImmutableArray<int> Free);
