using Custodian.Cli.State.Setup;

namespace Custodian.Cli.State.Keys;

/// <summary>
/// The file that this device enrolled or recovered last. It counts only while it holds the key that this device last saw at the custodians.
/// So a crash, or a file that is moved or changed, costs a question for the secret and no more. Before the file begins a vault, the
/// custodians must confirm that key.
/// </summary>
internal static class SavedKeyFile
{
    /// <summary>
    /// The file, to spare a command the way to the custodians. Another device may have replaced its key, and only a vault would show that.
    /// So it is null without a vault.
    /// </summary>
    internal static string? Find(CommandEnvironment environment) => SavedVault.Find(environment) is null ? null : Remembered(environment);

    /// <summary>The file; null if there is none, or if it is not known to hold the custodians' key.</summary>
    internal static string? Remembered(CommandEnvironment environment)
    {
        try
        {
            var watch = RootWatch.OfLastUser(environment);
            return watch is { KeyFile: { } path, LastKey: { } key } && IsLasting(path) && SecretFile.Read(path, key.Is) == Tristate.Yes
                ? path
                : null;
        }
        catch (Exception error) when (error is CommandFailedException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Remembers a file with the custodians' key, unless another one has it still. Call it after the key was noted.</summary>
    internal static void Offer(CommandEnvironment environment, string path)
    {
        try
        {
            if (Remembered(environment) is null && IsLasting(path))
            {
                RootWatch.OfLastUser(environment).KeepKeyFile(Path.GetFullPath(path));
            }
        }
        catch (Exception error) when (error is CommandFailedException or IOException or UnauthorizedAccessException)
        {
            // The command's own work matters more.
        }
    }

    private static bool IsLasting(string path) =>
        File.Exists(path) && !FileIdentity.IsPipeOrDevice(path) && LastingPath.Of(path) is not null;
}
