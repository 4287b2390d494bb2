namespace Custodian.Cli.Reporting.Results;

/// <summary>Why a new record was made.</summary>
internal enum NewRecordCause
{
    /// <summary>A key was enrolled.</summary>
    Enrolment,

    /// <summary>The secret, or what stands beside the key, was changed.</summary>
    Change,

    /// <summary>Custodians lacked the key.</summary>
    Renewal,
}
