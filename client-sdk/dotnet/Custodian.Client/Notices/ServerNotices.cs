namespace Custodian.Client;

/// <summary>The job of a server.</summary>
public enum ServerRole
{
    /// <summary>A custodian's node.</summary>
    Custodian,

    /// <summary>A node of a service that keeps keys itself.</summary>
    Service,

    /// <summary>The vault.</summary>
    Vault,
}

/// <summary>Why a server has not shown its addresses, or has not changed them.</summary>
public enum NoticeProblem
{
    /// <summary>It answered. If it sends mail, it has made the change.</summary>
    None,

    /// <summary>It was not reached, did not answer in time, or has a certificate that cannot be trusted.</summary>
    Unreachable,

    /// <summary>It refused for another reason than those below, or the app had no token for it.</summary>
    Refused,

    /// <summary>Its answer fails a check, or it does not know the call.</summary>
    Faulty,

    /// <summary>The change would give it more than two present addresses. Remove one.</summary>
    TwoAddresses,

    /// <summary>Four addresses get its mail, with the removed ones. Add one of those again, or wait until one ends.</summary>
    FourAddresses,

    /// <summary>Too many accounts have added that address within a day, or the server has sent its test mail within a day.</summary>
    Delayed,
}

/// <summary>An address that gets a server's mail.</summary>
/// <param name="Address">The address.</param>
/// <param name="Language">The language with which it was added, such as <c>de</c>.</param>
/// <param name="IsRemoved">Whether somebody has removed it. It gets mail until it ends.</param>
/// <param name="Ends">When it stops getting mail; null for never. A present address ends if the user has nothing at the server.</param>
public sealed record KeptAddress(NoticeAddress Address, string Language, bool IsRemoved, DateTimeOffset? Ends);

/// <summary>How one server tells the user of events. After a change that failed, it has what the server showed before the change.</summary>
public sealed record ServerNotices
{
    internal ServerNotices(string name, ServerRole role) => (Name, Role) = (name, role);

    /// <summary>Its <c>node_id</c> or <c>vault_id</c>.</summary>
    public string Name { get; }

    /// <summary>Its job.</summary>
    public ServerRole Role { get; }

    /// <summary>Whether it can send mail. It does so only if it has <see cref="Addresses"/>. False if it has not said.</summary>
    public bool SendsMail { get; internal init; }

    /// <summary>Whether it tells the app by a webhook. False if it has not said.</summary>
    public bool HasWebhook { get; internal init; }

    /// <summary>The addresses that get its mail, oldest first. Show all of them: a thief of the login may have added one.</summary>
    public IReadOnlyList<KeptAddress> Addresses { get; internal init; } = [];

    /// <summary>What went wrong there.</summary>
    public NoticeProblem Problem { get; internal init; }

    /// <summary>The details of <see cref="Problem"/>, such as the refusal and how long to wait.</summary>
    public NodeOutcome Outcome { get; internal init; } = NodeOutcome.Answered;

    internal IEnumerable<NoticeAddress> Present => Addresses.Where(kept => !kept.IsRemoved).Select(kept => kept.Address);
}
