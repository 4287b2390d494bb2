namespace Custodian.Vault;

/// <summary>One page of a business's events. Store its events and its cursor in one transaction.</summary>
/// <param name="Events">The events, oldest first. An event can come again; drop it if you know its id.</param>
/// <param name="Skipped">The grants that are no true answers, such as those of a client that lies.</param>
/// <param name="Cursor">The position after this page. It stays valid across restarts of the vault and of the business.</param>
/// <param name="HasMore">Whether the vault has further events already.</param>
/// <param name="BeganAgain">
/// Whether the vault was restored from a backup, so that the events begin again with this page. Keep what you have: the vault may have lost
/// answers and withdrawals that you know.
/// </param>
public sealed record BusinessNews(
    IReadOnlyList<BusinessEvent> Events,
    IReadOnlyList<SkippedGrant> Skipped,
    string Cursor,
    bool HasMore,
    bool BeganAgain
);

/// <summary>Something that happened to a request: an <see cref="AnswerArrived"/> or a <see cref="GrantChanged"/>.</summary>
/// <param name="Id">The same 43 characters whenever the event comes, also after the restore of a backup.</param>
/// <param name="Time">The time of the event, by the vault's clock.</param>
public abstract record BusinessEvent(string Id, DateTimeOffset Time);

/// <summary>Somebody answered a request. It need not be the person to whom the business showed the link.</summary>
/// <param name="Id">See <see cref="BusinessEvent.Id"/>.</param>
/// <param name="Time">See <see cref="BusinessEvent.Time"/>.</param>
/// <param name="Reference">The reference of the request. One request can get several answers.</param>
/// <param name="Answer">Store it under the reference, for <see cref="BusinessClient.ReleaseAsync"/>.</param>
public sealed record AnswerArrived(string Id, DateTimeOffset Time, string Reference, SealedAnswer Answer) : BusinessEvent(Id, Time);

/// <summary>A grant has ended, or counts again. This can happen before its answer is released, so store it in any case.</summary>
/// <param name="Id">See <see cref="BusinessEvent.Id"/>.</param>
/// <param name="Time">See <see cref="BusinessEvent.Time"/>.</param>
/// <param name="Grant">The grant, as <see cref="ReleasedItem.Grant"/> names it.</param>
/// <param name="Change">The kind of event.</param>
public sealed record GrantChanged(string Id, DateTimeOffset Time, string Grant, GrantChange Change) : BusinessEvent(Id, Time);

/// <summary>
/// The kinds of <see cref="GrantChanged"/>. Only a withdrawal is signed by the customer; the others are the vault's word.
/// </summary>
public enum GrantChange
{
    /// <summary>The customer withdrew the consent.</summary>
    Withdrawn,

    /// <summary>The customer deleted their account. The vault gives the receipt for 90 more days.</summary>
    AccountDeleted,

    /// <summary>
    /// A reset has set the customer's account aside, or the vault's operator has suspended it. The item cannot be read, and the customer
    /// cannot withdraw.
    /// </summary>
    AccountSetAside,

    /// <summary>The account came back after a reset or a suspension.</summary>
    AccountBack,
}

/// <summary>An event that the SDK did not take.</summary>
/// <param name="Grant">The SHA-256 of its grant, in base64url.</param>
/// <param name="Reason">One line for a log.</param>
public sealed record SkippedGrant(string Grant, string Reason);
