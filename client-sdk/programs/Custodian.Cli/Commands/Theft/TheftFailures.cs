using Custodian.Vault;

namespace Custodian.Cli.Commands.Theft;

/// <summary>The errors of <c>custody stolen</c>, each with a hint on how to continue.</summary>
internal static class TheftFailures
{
    /// <summary>What holds when an objection stops the command.</summary>
    internal const string AfterLockOut = "the lock-out is done, but your key was not changed";

    private const string Again = "run custody stolen again";
    private const string WithoutVault = "--without-vault replaces only the key at your custodians";

    /// <param name="hasOthers">Whether the custodians keep other records too.</param>
    internal static CommandFailedException Of(NewKeyException stop, LockOut safe, bool hasOthers) =>
        stop.Obstacle switch
        {
            NewKeyObstacle.NodesMissing => CustodiansMissing(stop, safe),
            NewKeyObstacle.VaultMissing => new(
                ExitCode.Conflict,
                "vault_needs_key",
                "your key was not changed: the interrupted run was changing a vault, and this device finds none",
                $"run custody setup again, or name the vault's file with --vault; if you have deleted the vault, {WithoutVault}"
            ),
            NewKeyObstacle.WrongKey => new(
                ExitCode.Conflict,
                "vault_needs_key",
                "your key was not changed: the key of this secret does not open your vault",
                hasOthers
                    ? $"your custodians keep another version of your key too: {Again}, with that version's secret"
                    : "if you keep the vault's root yourself, see custody vault change-root --help. If not, the thief may have changed "
                        + $"it: ask the makers of the app for a backup, and see custody vault reset --help. {WithoutVault}"
            ),
            NewKeyObstacle.FormerKeyStays => new(
                ExitCode.TooFewNodes,
                "former_record",
                "your custodians may still keep the stolen key: with it, somebody who has your login can replace the new one",
                $"{Again} when all custodians answer"
            )
            {
                Nodes = NodeReport.Lines(stop.Nodes),
            },
            NewKeyObstacle.Overtaken => new(
                ExitCode.Conflict,
                "conflict",
                "another device has changed your key meanwhile",
                $"sign out everywhere in the settings of your login, run custody login, and {Again}"
            ),
            _ => Failures.Of(stop),
        };

    internal static CommandFailedException FormerKeyNeeded(string cause) =>
        new(
            ExitCode.Conflict,
            "former_key_needed",
            $"your key was not changed: your former key cannot be saved before your custodians destroy it: {cause}",
            $"{Again} with both secrets; if you have a copy of the former key, or no longer need it, add {TheftChoices.DiscardFormerName}"
        );

    internal static CommandFailedException SameKey(string name) =>
        CommandFailedException.Usage(
            $"your key was not changed: {name} is the key that was stolen",
            "name a new key, or leave --key out: custody then makes one"
        );

    /// <summary>
    /// The error for missing custodians, which also says how far the thief is locked out. It has the exit status and error code of the
    /// underlying failure.
    /// </summary>
    private static CommandFailedException CustodiansMissing(NewKeyException stop, LockOut safe)
    {
        CommandFailedException usual = Failures.Of(stop.InnerException!);
        string ended = LockOutReport.Servers(safe, LoginsEnded.Ended);
        string logins = ended.Length > 0 ? $"your older logins have ended at {ended}" : "no login has ended";
        string sharing =
            safe.Vault is null ? ""
            : safe.IsSharingEnded ? ", and nobody can read what you shared"
            : ", and what you shared can still be read";
        return new CommandFailedException(
            usual.ExitCode,
            usual.Code,
            $"the stolen key is not replaced yet, because custodians are missing. So far, {logins}{sharing}",
            stop.InnerException is EnrollmentRefusedException { IsEnoughForPartialEnrolment: true }
                ? $"{Again} when they answer. With --allow-missing, one more than a recovery needs is enough"
                : $"{Again} when they answer"
        )
        {
            Nodes = usual.Nodes,
            Details = [.. usual.Details, new("logins", LockOutReport.ToJson(safe)), new("sharing_ended", safe.IsSharingEnded)],
        };
    }
}
