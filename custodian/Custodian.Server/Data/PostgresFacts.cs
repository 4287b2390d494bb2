using System.Collections.Immutable;

namespace Custodian.Server.Data;

/// <summary>What the primary says of itself, for <c>doctor</c>. Times are milliseconds; 0 means no limit.</summary>
internal sealed record PostgresFacts
{
    internal required string Version { get; init; }

    internal required bool HasFsync { get; init; }

    internal required bool HasFullPageWrites { get; init; }

    /// <summary>The role's own <c>synchronous_commit</c>.</summary>
    internal required string UsualCommit { get; init; }

    /// <summary><c>synchronous_commit</c> after the driver has set it.</summary>
    internal required string OwnCommit { get; init; }

    /// <summary><c>synchronous_standby_names</c>.</summary>
    internal required string StandbyNames { get; init; }

    /// <summary>The <c>application_name</c> of each standby or backup that streams the physical log.</summary>
    internal required ImmutableArray<string> Standbys { get; init; }

    /// <summary>The physical replication slots that nobody uses now. Cluster managers keep one for each standby that is down.</summary>
    internal ImmutableArray<string> IdleSlots { get; init; } = [];

    /// <summary>Whether Patroni has a session, and so chooses the standby to promote. Other cluster managers are not recognised.</summary>
    internal bool HasPatroni { get; init; }

    /// <summary><c>idle_in_transaction_session_timeout</c> after the driver has set it.</summary>
    internal required long IdleWriteMs { get; init; }

    /// <summary><c>idle_session_timeout</c>.</summary>
    internal required long IdleSessionMs { get; init; }

    /// <summary><c>transaction_timeout</c>, which PostgreSQL has from version 17 on.</summary>
    internal required long TransactionMs { get; init; }
}
