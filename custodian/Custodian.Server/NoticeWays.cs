using System.Collections.Frozen;

namespace Custodian.Server;

/// <summary>The ways that the operator has turned on. A server stores notices only for these.</summary>
/// <param name="Mail">Whether it has a mail server.</param>
/// <param name="Webhooks">The sets that have a webhook; at a vault, its own name.</param>
internal sealed record NoticeWays(bool Mail, FrozenSet<string> Webhooks)
{
    internal static NoticeWays None { get; } = new(Mail: false, []);

    /// <summary>How long a mail waits for further events, unless it is urgent.</summary>
    internal TimeSpan Merge { get; init; }

    /// <summary>A node stores no further reminders while so many wait, or were mailed within the last day.</summary>
    internal int RemindersPerDay { get; init; } = int.MaxValue;

    internal bool AreOff => !Mail && Webhooks.Count == 0;
}
