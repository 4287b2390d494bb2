using System.Collections.Immutable;
using Custodian.Client.Retirement;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>The result of a client's last call to a node.</summary>
internal enum CallResult
{
    None,
    Answered,
    Refused,
    Lost,
}

/// <summary>A client's knowledge of one node, and the calls that it will send there in this round, in order.</summary>
internal sealed record Memory
{
    internal static readonly Memory Nothing = new();

    /// <summary>The number of the account that the node showed; null if it has not answered.</summary>
    internal int? View { get; init; }

    internal CallResult Last { get; init; }

    /// <summary>Whether the node prepared its key for the new record. If so, a Deposit was sent.</summary>
    internal bool Prepared { get; init; }

    /// <summary>Whether the node answered the Deposit.</summary>
    internal bool Took { get; init; }

    /// <summary>Whether the node's answer after the Deposits rules out a deletion.</summary>
    internal bool Keeps { get; init; }

    /// <summary>Whether the node answered the Activate, or answered the Confirm with the record in effect.</summary>
    internal bool Active { get; init; }

    /// <summary>The sequence of its answer to Evaluate; 0 if there is none.</summary>
    internal ulong Sequence { get; init; }

    /// <summary>The records that the secret opened and that the node evaluated it for.</summary>
    internal ImmutableArray<ModelRecord> Charged { get; init; } = [];

    internal ImmutableArray<Call> Todo { get; init; } = [];

    /// <summary>Whether this device still has a charge to confirm.</summary>
    internal bool Claims => Sequence > 0 || !Charged.IsEmpty || Todo.Any(c => c.Kind == CallKind.Confirm);

    internal string Key =>
        $"{View} {Last} {Prepared} {Took} {Keeps} {Active} {Sequence} {string.Join(',', Charged)} {string.Join("; ", Todo)}";
}

/// <summary>The operation that a client runs.</summary>
internal enum Operation
{
    /// <summary>EnrollAsync.</summary>
    Enrol,

    /// <summary>EnrollAsync with ReplacePending.</summary>
    EnrolDisplacing,

    /// <summary>ReplaceAsync with the owner key of a record.</summary>
    Replace,

    /// <summary>ReplaceAsync with the owner key of a record, a new private key and the same secret.</summary>
    NewKey,

    /// <summary>ReplaceAsync with the owner key of a record, a new private key and a new secret.</summary>
    NewKeyAndSecret,

    /// <summary>The same with KeepFormerRecord.</summary>
    NewKeyBesideFormer,

    /// <summary>RetireAsync with the owner key of a record, for all other records.</summary>
    Retire,

    /// <summary>ChangeSecretAsync with the secret of a record.</summary>
    Change,

    /// <summary>ReplaceAsync after a recovery, with RemoveOtherRecords.</summary>
    Choose,

    /// <summary>RecoverAsync with the secret of a record, and its settlement.</summary>
    Recover,

    /// <summary>DeleteAsync with the secret of a record.</summary>
    Delete,

    /// <summary>DeleteAsync with the owner key of a record.</summary>
    DeleteOwned,

    /// <summary>An account's recovery. It then asks the rule whether a renewal is due.</summary>
    Unlock,

    /// <summary>The unasked renewal that follows an unlock.</summary>
    Renew,
}

internal enum Step
{
    RecoveryQuery,
    Evaluating,
    Confirming,
    RetiringAfterRecovery,
    AccountQuery,
    BringingForward,
    SecondQuery,
    Preparing,
    Depositing,
    Displacing,
    AskingAgain,
    Undoing,
    Activating,
    ReplacedRecordCleanup,
    Removing,
    Succeeded,
    Failed,
}

/// <summary>The state of a client's operation, except its knowledge of each node.</summary>
internal sealed record Stage
{
    internal required string Device { get; init; }

    internal required Operation Operation { get; init; }

    /// <summary>The record whose secret or owner key was given; after a recovery the one that counts.</summary>
    internal ModelRecord? Given { get; init; }

    /// <summary>The secret of the record that this operation makes.</summary>
    internal required string NewSecret { get; init; }

    internal required Step Step { get; init; }

    /// <summary>The new record that this operation makes.</summary>
    internal ModelRecord? Mine { get; init; }

    /// <summary>The records whose owner keys are known. The replaced record comes first.</summary>
    internal ImmutableArray<ModelRecord> Ring { get; init; } = [];

    /// <summary>The records to try. <see cref="RecoveryAttempt"/> is the index of the current one.</summary>
    internal ImmutableArray<ModelRecord> Order { get; init; } = [];

    internal int RecoveryAttempt { get; init; }

    /// <summary>Whether the recovery opened an older record than the chosen one.</summary>
    internal bool IsOlderRecord { get; init; }

    /// <summary>The records that a secret opened.</summary>
    internal ImmutableArray<ModelRecord> Opened { get; init; } = [];

    /// <summary>Whether a change has come to try its new secret.</summary>
    internal bool IsProving { get; init; }

    /// <summary>Whether the former key was given up for a new one that is in effect.</summary>
    internal bool GivesUpKey { get; init; }

    /// <summary>Whether the client dies in this round. Some of its calls are sent, and their answers no longer matter.</summary>
    internal bool IsCrashing { get; init; }

    /// <summary>Whether the client has begun to delete a record that is in effect.</summary>
    internal bool Deletes { get; init; }

    /// <summary>Whether at least threshold nodes reported the new record as in effect.</summary>
    internal bool IsInEffect { get; init; }

    /// <summary>What the rule on renewals said at the end of an unlock.</summary>
    internal RenewalTime Due { get; init; }

    internal bool IsEnded => Step is Step.Succeeded or Step.Failed;

    internal string Key =>
        $"{Device} {Operation} {Step} {Given} {Mine} {string.Join(',', Ring)} {string.Join(',', Order)} {RecoveryAttempt} "
        + $"{string.Join(',', Opened)} {IsOlderRecord} {IsProving} {IsCrashing} {Deletes} {IsInEffect} {GivesUpKey} {Due}";
}
