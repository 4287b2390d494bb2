namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>The result of the same command if it runs again directly after a crash.</summary>
internal enum SecondRun
{
    /// <summary>The command succeeds. If an unfinished enrolment is in its way, it first waits as long as the nodes ask.</summary>
    Succeeds,

    /// <summary>
    /// After an enrolment: enough nodes hold the first record, and at least one has it in effect. Its secret recovers it.
    /// </summary>
    IsEnrolled,

    /// <summary>After an enrolment: enough nodes hold the first record, but none has it in effect.</summary>
    IsPending,

    /// <summary>
    /// After a change: the new record is in effect, and some nodes no longer hold the old one. The new secret must be used.
    /// </summary>
    IsOfReplacedRecord,

    /// <summary>After a change: the new record is in effect, and fewer nodes than the threshold hold the old one.</summary>
    IsOfAWrongSecret,

    /// <summary>
    /// After a deletion: no record is left that recovers. A deletion by secret ends like this as soon as fewer nodes than the threshold
    /// hold the record, because the secret opens nothing. The owner key still finds the remaining records.
    /// </summary>
    FindsNothing,

    /// <summary>After <c>custody recover</c>: the key is already in its file, which is not overwritten.</summary>
    HasTheKey,
}
