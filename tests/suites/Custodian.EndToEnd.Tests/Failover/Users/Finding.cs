namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>The ways in which a region can break its promises.</summary>
internal enum Breach
{
    /// <summary>A Deposit, Activate or Delete was answered, and the node does not have its effect.</summary>
    LostRecord,

    /// <summary>An Evaluate was answered, and the node has no charge for it.</summary>
    FreeAttempt,

    /// <summary>A Change was answered, and the vault does not have it.</summary>
    LostChange,

    /// <summary>An Upload was answered as whole, and the vault does not have it.</summary>
    LostUpload,

    /// <summary>The database names a content that the bucket does not have.</summary>
    LostContent,

    /// <summary>A checkpoint was shown or cosigned that is not the beginning of the log.</summary>
    Fork,

    /// <summary>A replica has ended by itself, or waits for an acceptance.</summary>
    OperatorNeeded,

    /// <summary><c>verify</c> has findings.</summary>
    Unsound,
}

/// <summary>One broken promise.</summary>
internal sealed record Finding(Breach Breach, string What);
