namespace Custodian.Cli.State.Setup;

/// <summary>Finds the public keys of logs: in a file that the command line names, or in what <c>custody setup</c> keeps.</summary>
internal static class LogKeyFiles
{
    /// <summary>The keys of the vault's log: those that were named, or those of <c>custody setup</c>. Null if there are none.</summary>
    internal static CustodianLogKeys? OfVault(CommandEnvironment environment, string? named) =>
        named is not null ? Read(named, CustodianLogKeys.Load) : Saved(environment, files => files.VaultKeys);

    /// <summary>The keys that were named, or those that belong to the set; null if there are none.</summary>
    internal static CustodianLogKeys? OfNodes(CommandEnvironment environment, string? named, string? set)
    {
        string beside = Path.Combine(Path.GetDirectoryName(set) ?? "", CustodianLogKeys.FileName);
        return named is not null ? Read(named, CustodianLogKeys.Load)
            : set is null ? Saved(environment, files => files.LogKeys)
            : File.Exists(beside) ? Read(beside, CustodianLogKeys.Load)
            : null;
    }

    private static CustodianLogKeys? Saved(CommandEnvironment environment, Func<CompanionFiles, string?> choose) =>
        SavedSetup.Find(environment)?.Current.Companions is { } files && choose(files) is { } text
            ? Read("the copy of the log keys that custody setup keeps", _ => CustodianLogKeys.Parse(text))
            : null;

    /// <summary>Reads a file with log keys, or with evidence from a log.</summary>
    /// <exception cref="CommandFailedException">It cannot be read or used.</exception>
    internal static T Read<T>(string path, Func<string, T> read)
    {
        try
        {
            return read(path);
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage($"{path} cannot be used: {wrong.Message}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Unreadable(path, error);
        }
    }
}
