namespace Custodian.Cli.State.Setup;

/// <summary>Makes the vault of a setup the vault of this device.</summary>
internal static class SetupVault
{
    /// <summary>Keeps the vault's file. The root stays as it is, and so does another vault: the person's items are in it.</summary>
    /// <param name="files">Files that a fingerprint vouches for.</param>
    /// <exception cref="CommandFailedException">The folder cannot be written.</exception>
    internal static void Adopt(CommandEnvironment environment, Reporter reporter, CompanionFiles files)
    {
        if (files is not { Vault: { } text, Place: { } place })
        {
            return;
        }

        SavedVault present = FindPresent(environment, reporter) ?? new SavedVault(text, files.VaultCertificates, RootPath: null);
        if (present.Place.Id != place.Id)
        {
            reporter.Warn(
                $"this device goes on with the vault {present.Place.Id}, although your custodians come with the vault {place.Id}",
                "to use that one, run custody vault setup FILE with its file from the app"
            );
            return;
        }

        (present with { Text = text, Certificates = files.VaultCertificates }).Write(StateFolder.Required(environment));
    }

    private static SavedVault? FindPresent(CommandEnvironment environment, Reporter reporter)
    {
        try
        {
            return SavedVault.Find(environment);
        }
        catch (CommandFailedException damaged)
        {
            reporter.Warn(damaged.Message, "it is replaced now");
            return null;
        }
    }
}
