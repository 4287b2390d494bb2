namespace Custodian.Cli.State.Keys;

/// <summary>
/// Keeps the owner key of each record that a command makes. Writes the key before any custodian activates the record, and deletes the
/// former key after all have dropped its record. So a crash always leaves the right one.
/// </summary>
internal sealed class OwnerKeyKeeper(StateFolder folder, Reporter reporter)
{
    private AccountId? _account;

    /// <summary>The key that the next record will hold. Its MAC is kept with the owner key, so that a crash leaves both.</summary>
    internal SecretBytes? NextKey { private get; set; }

    /// <summary>Whether the last one was kept.</summary>
    internal bool IsKept => _account is not null;

    /// <summary>Keeps one. If that fails, the person is warned and the enrolment goes on: it does not need the file.</summary>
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
    /// Removes the keys that the new record has made useless. A custodian that did not answer may still need one, so then all stay.
    /// </summary>
    internal void Finish(EnrollResult made)
    {
        if (_account is { } account && made.IsComplete)
        {
            new SavedAccount(folder, account).RemoveOwnerKeysBut(made.Record.Id);
        }
    }
}
