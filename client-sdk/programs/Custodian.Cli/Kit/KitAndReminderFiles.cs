using Custodian.Cli.State;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Kit;

/// <summary>Writes the two files that help a person later: the recovery kit and the reminder.</summary>
internal sealed class KitAndReminderFiles(CommandEnvironment environment, Reporter reporter, SavedSetup setup)
{
    /// <summary>Writes the recovery kit. An older one for the same custodians is replaced: it has no secret that could be lost.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal string WriteKit(string path, bool overwrite)
    {
        RecoveryKit kit = Kit();
        using PrivateFile file = ClaimKit(kit, path, overwrite);
        return Write(file, KitPage.Html(kit));
    }

    /// <summary>Claims the place of a recovery kit, as <see cref="WriteKit"/> does.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal static PrivateFile ClaimKit(RecoveryKit kit, string path, bool overwrite) =>
        PrivateFile.Claim(path, overwrite || BeginsWith(path, KitPage.Beginning(KitPage.Html(kit))));

    /// <summary>What the recovery kit says today.</summary>
    internal RecoveryKit Kit()
    {
        var today = DateOnly.FromDateTime(environment.Time.GetLocalNow().DateTime);
        return RecoveryKit.Of(setup.ForPrinting(reporter), StateFolder.Required(environment), SavedVault.Find(environment)?.Place, today);
    }

    /// <summary>Writes the reminder.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal string WriteReminder(string path, bool overwrite)
    {
        (CustodianSet set, CustodianLogin? login) = setup.Current.Parse();
        using PrivateFile file = PrivateFile.Claim(path, overwrite);
        return Write(file, Reminder.Calendar(set.Id, hasLogin: login is not null, environment.Time.GetLocalNow()));
    }

    private static bool BeginsWith(string path, string beginning)
    {
        try
        {
            // The length of a pipe is 0. Reading it could wait for ever.
            if (new FileInfo(path) is not { Exists: true, Length: > 0 })
            {
                return false;
            }

            using StreamReader file = new(path);
            char[] text = new char[beginning.Length];
            return file.ReadBlock(text) == text.Length && text.AsSpan().SequenceEqual(beginning);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return false;
        }
    }

    private string Write(PrivateFile file, string content)
    {
        reporter.WarnIfUnsynced(file.Commit(Encoding.UTF8.GetBytes(content)));
        return file.FullPath;
    }
}
