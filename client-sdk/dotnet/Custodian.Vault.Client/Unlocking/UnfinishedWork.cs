namespace Custodian.Vault.Unlocking;

/// <summary>The records that this device has begun to store, so that it can finish them after a failure.</summary>
internal sealed class UnfinishedWork(NoteStore notes)
{
    /// <summary>
    /// The record of a sign-up whose vault does not exist yet. It is in the device's notes, so it survives a crash. Only under this record
    /// is a vault created unasked, because for any other record the vault's server may have lost the account.
    /// </summary>
    internal OwnRecord? SignUp => notes.Read().SignUp is { } records ? new(records.Split(' ')) : null;

    /// <summary>The record that the last failed call of this account object may have left. A second try finishes it.</summary>
    internal OwnRecord? FailedCall { get; set; }

    /// <summary>Call it before the first Deposit. If the record never arrives at the nodes, the note matches nothing and has no effect.</summary>
    internal void BeginSignUp(RecordId record) => notes.Change(before => before with { SignUp = $"{record}" });

    internal void EndSignUp()
    {
        if (SignUp is not null)
        {
            notes.Change(before => before with { SignUp = null });
        }
    }

    /// <summary>Keeps track of an unfinished record when this device replaces it. Both are noted, because the replacement may fail.</summary>
    internal void NoteSuccessor(RecordId replaced, RecordId record)
    {
        if (SignUp?.Has(replaced) == true)
        {
            notes.Change(before => before with { SignUp = $"{replaced} {record}" });
        }

        if (FailedCall?.Has(replaced) == true)
        {
            FailedCall = FailedCall with { Ids = [$"{replaced}", $"{record}"] };
        }
    }
}
