namespace Custodian.Cli.State.Keys;

/// <summary>
/// Saves the owner key of each record that a command makes. It writes the new owner key before any custodian activates the record, and
/// deletes the former owner key after all have dropped the former record. So after any crash, the device has the valid owner key.
/// </summary>
internal sealed class OwnerKeyKeeper(StateFolder folder, Reporter reporter)
{
    private AccountId? _account;

    /// <summary>
    /// The user's key that the next record will hold. Its MAC is saved together with the owner key, so that the device can recognise the
    /// key after a crash.
    /// </summary>
    internal SecretBytes? NextKey { private get; set; }

    /// <summary>Whether a new record's owner key was saved.</summary>
    internal bool IsKept => _account is not null;

    /// <summary>
    /// Saves a new record's owner key. If that fails, the person is warned, and the enrolment continues because it does not need the file.
    /// </summary>
    internal ValueTask KeepAsync(NewOwnerKey made)
    {
        try
        {
            SavedAccount account = new(folder, made.Account);
            account.KeepOwnerKey(made.Record, made.Key);
            _account = made.Account;
            if (NextKey is { } key)
            {
                new KeptKey(folder, made.Record).Keep(account, key);
            }
        }
        catch (CommandFailedException failure)
        {
            reporter.Warn(
                $"this device does not keep the owner key: {failure.Message}",
                "without it nobody can set a new secret if you forget yours; --owner-key FILE writes it to another place"
            );
        }

        return ValueTask.CompletedTask;
    }

    /// <summary>
    /// Removes the former owner keys once a change is complete. If a custodian has missed the change, they all stay, because replacing its
    /// record later needs a former owner key.
    /// </summary>
    internal void Finish(EnrollResult made)
    {
        if (_account is { } account && made.IsComplete)
        {
            new SavedAccount(folder, account).RemoveOwnerKeysBut(made.Record.Id);
        }
    }
}
