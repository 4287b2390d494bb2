using Custodian.Cli.State;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Kit;

/// <summary>Writes the two files that help a person later: the recovery kit and the reminder.</summary>
internal sealed class KeptFiles(CommandEnvironment environment, Reporter reporter, SavedSetup setup)
{
    /// <summary>Writes the recovery kit. An older one for the same custodians is replaced: it has no secret that could be lost.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal string WriteKit(string path, bool overwrite)
    {
        var today = DateOnly.FromDateTime(environment.Time.GetLocalNow().DateTime);
        string page = KitPage.Html(RecoveryKit.Of(setup, StateFolder.Required(environment), SavedVault.Find(environment)?.Place, today));
        return Write(path, overwrite || BeginsWith(path, KitPage.Beginning(page)), page);
    }

    /// <summary>Writes the reminder.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal string WriteReminder(string path, bool overwrite)
    {
        (CustodianSet set, CustodianLogin? login) = setup.Current.Parse();
        return Write(path, overwrite, Reminder.Calendar(set.Id, hasLogin: login is not null, environment.Time.GetLocalNow()));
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

    private string Write(string path, bool overwrite, string content)
    {
        using PrivateFile file = PrivateFile.Claim(path, overwrite);
        reporter.WarnIfUnsynced(file.Commit(Encoding.UTF8.GetBytes(content)));
        return file.FullPath;
    }
}
