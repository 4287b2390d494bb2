using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Theft;

/// <summary>Tells the person what <c>custody stolen</c> has done, and what only they can do.</summary>
internal static class TheftReport
{
    /// <summary>
    /// The advice to check the email addresses for warnings. Replacing the key does not remove an address that the thief has added.
    /// </summary>
    internal const string CheckAddresses =
        "run custody notices, and remove each mail address that is not yours: the thief may have added one";

    /// <summary>No history can show what the thief has read, because the vault does not log the owner's own reading.</summary>
    private const string ChangeStored = "change every password and key that is stored in your vault: the thief may have read every item";

    private const string SignOut = "change the password of your login, and sign out everywhere, if you have not yet";

    /// <summary>Tells the person what to do first, before the command asks any question.</summary>
    /// <param name="isVaultUnknown">
    /// Whether no vault is set up on this device. The person may still have a vault: a setup with an older kind of fingerprint does not
    /// include it.
    /// </param>
    internal static void Prepare(Reporter reporter, bool isVaultUnknown)
    {
        reporter.Step("first change the password of your login, and sign out everywhere: else the thief can log in again");
        if (isVaultUnknown)
        {
            reporter.Warn(
                "this device knows no vault: if you have one, it stays with the stolen key",
                "if you have one, stop here, and run custody vault setup FILE with the vault's file from the app"
            );
        }
    }

    /// <summary>
    /// Tells the person if the key is already from a finished <c>custody stolen</c>. Call it before the prompt for the new secret, where
    /// they can still stop.
    /// </summary>
    internal static void Begin(Reporter reporter, RecoverResult present)
    {
        if (VaultRoots.IsFromWalk(present) && !VaultRoots.IsWalkUnfinished(present))
        {
            reporter.Step(
                $"this key seems to be from an earlier custody stolen (last change: {RecordReport.Created(present.Record)})\n"
                    + "if you saw that run finish, and no device was stolen since, press Ctrl-C; in doubt, go on"
            );
        }
    }

    internal static void Done(Reporter reporter, NewKeyStep step, bool isKeyNew)
    {
        string? line = step switch
        {
            NewKeyStep.Recover => "your custodians keep the new key, and have given it back",
            NewKeyStep.Settle when isKeyNew => "only the new key opens your vault",
            NewKeyStep.ReplaceKeys => "every key inside your vault is new",
            _ => null,
        };
        if (line is not null)
        {
            reporter.Step(line);
        }
    }

    /// <summary>
    /// Warns that the replacement is unfinished, and says which secret continues it. The error that is printed next covers only the step
    /// that failed.
    /// </summary>
    internal static void BrokeOff(Reporter reporter, bool hasNewRecord) =>
        reporter.Warn(
            "the stolen key is not fully replaced yet; nothing of yours is lost",
            $"run custody stolen again, on this device or another one, with your {(hasNewRecord ? "new" : "former")} secret"
        );

    /// <param name="resumed">
    /// The new record of the interrupted run that this run has finished; null if this run began the replacement.
    /// </param>
    internal static void End(
        KeyCommandContext call,
        NewKeyResult done,
        LockOut safe,
        TheftFiles files,
        bool isVaultLeftOut,
        RecordSummary? resumed
    )
    {
        JsonObject members = RecordReport.ToJson(done.Record!);
        members["key_file"] = files.New;
        members["former_key_files"] = new JsonArray([.. files.Former.Select(file => (JsonNode)file)]);
        members["vault"] = done.HasVault;
        members["resumed"] = resumed is not null;
        members["logins"] = LockOutReport.ToJson(safe);
        if (resumed?.Created is { } time)
        {
            call.Reporter.Warn(
                $"this has finished the run of {Wording.Time(time)}, with the key that was made then",
                "if another device was stolen since, run custody stolen once more"
            );
        }

        string what = done.HasVault ? "your custodians and your vault have" : "your custodians have";
        call.Reporter.Result(
            members,
            $"{what} a new key, under your new secret; it is in {files.New}\nleft for you to do:\n"
                + string.Concat(Tasks(files, done, isVaultLeftOut).Select(task => $"  - {task}\n"))
        );
    }

    private static IEnumerable<string> Tasks(TheftFiles files, NewKeyResult done, bool isVaultLeftOut)
    {
        yield return SignOut;
        if (done.HasVault || isVaultLeftOut)
        {
            yield return ChangeStored;
        }

        yield return CheckAddresses;
        yield return done.HasVault
            ? "leave that file where it is; on your other devices, run custody recover FILE, and then custody vault list"
            : "on your other devices, get the new key with custody recover FILE";
        if (done.HasVault)
        {
            yield return "confirm each contact again, because the thief may have changed them: custody vault contact shows how";
            yield return "send your contacts your new invitation, and share again what they should still read";
            yield return "run custody vault backup with a new file; keep your former backups for anything that the thief has deleted, but "
                + "remember that the stolen key opens them";
        }
        else if (isVaultLeftOut)
        {
            yield return "your vault was left out: the thief may still open it, and your custodians no longer keep its key";
        }
        else
        {
            yield return "no vault of yours was found: if you have one, the former key still opens it; tell the makers of the app";
        }

        if (files.Former.Count > 0)
        {
            // A key that custody has generated also opens the vault's older backups, so those do not need the former key.
            bool opensBackups = done.HasVault && done.Key.WithBytes(VaultRoots.MadeFor) is not null;
            yield return $"keep {string.Join(" and ", files.Former)}: files that you encrypted need your former key"
                + (opensBackups ? "" : ", and an older backup of a vault may too");
        }

        if (!done.WasFormerKeyMade)
        {
            yield return "wherever else you used the former key, such as SSH or mail, revoke it: the thief has it";
        }
    }
}
