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

    /// <summary>The user has a key. <see cref="AccountState.Level"/> says who keeps it, and so how to unlock it.</summary>
    Locked,
}

/// <summary>So many custodians have closed that no secret gives the key back. Offer a key file and a recovery sheet.</summary>
public enum KeyLoss
{
    /// <summary>No custodian shows a key, and all of the user's custodians may have closed.</summary>
    Possible,

    /// <summary>Some custodians still show the key's record, but too many of the others have closed to recover it.</summary>
    Certain,
}

/// <summary>The result of <see cref="CustodianAccount.LookAsync"/>.</summary>
/// <param name="Status">Whether the user is new.</param>
/// <param name="Level">If locked: who keeps the key. So the user needs their secret, only their login, or their key file.</param>
/// <param name="Start">The number of the enrolment that this state is about; 0 unless the user has made a fresh start.</param>
public sealed record AccountState(AccountStatus Status, RootHolder? Level = null, int Start = 0)
{
    /// <summary>
    /// If custodians keep the key: the attempts left, the wait before the next attempt, and the attempts of other devices.
    /// </summary>
    public AccountDescription? Description { get; init; }

    /// <summary>
    /// For a new user: whether the service may keep their key. False for a fresh start, and if the service already keeps
    /// a record without attempts.
    /// </summary>
    public bool MayUseService { get; init; }

    /// <summary>With <see cref="RootHolder.Own"/>: whether custodians have lost the key; null if they have not.</summary>
    public KeyLoss? Loss { get; init; }

    /// <summary>Why the status is <see cref="AccountStatus.Unknown"/>; null for any other status.</summary>
    public Exception? Error { get; init; }

    /// <summary>
    /// The keys of the user's fresh starts. The user must pick one if this device does not know which is theirs.
    /// See <see cref="CustodianAccount.ChooseStart"/>.
    /// </summary>
    public ImmutableArray<KeptStart> StartsToChoose { get; init; } = [];
}

/// <summary>
/// A key that the custodians keep, with its number: 0 for the user's first key, and higher for a fresh start. The date is the
/// unverified claim of the device that stored the key.
/// </summary>
public sealed record KeptStart(int Number, DateTimeOffset? Created);

/// <summary>
/// The user's enrolments, which are numbered because a fresh start adds one: the number that this device uses, the keys that the custodians
/// keep, and the numbers that are free.
/// </summary>
public sealed record AccountStarts(int Present, ImmutableArray<KeptStart> Kept, ImmutableArray<int> Free);
