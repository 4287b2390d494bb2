namespace Custodian.Cli.Files;

/// <summary>
/// Decides whether a file may be written at a path. Output goes to a temporary file, which is then renamed. The rename would replace a
/// pipe, a device or a link by a regular file, and leave the content where nobody expects it.
/// </summary>
internal static class OverwriteRule
{
    /// <param name="path">The full path of the file to write.</param>
    /// <param name="overwrite">Whether a file or a link of that name may be replaced. A pipe or a device never is.</param>
    /// <exception cref="CommandFailedException">Something is there that may not be replaced.</exception>
    internal static void Require(string path, bool overwrite)
    {
        if (Directory.Exists(path))
        {
            throw Refusal($"{path} is a folder", "name a file in it");
        }

        if (FileIdentity.IsPipeOrDevice(path))
        {
            throw Refusal(
                $"{path} is a pipe or a device, and no file",
                "name a file; custody recover and custody vault get also take --out - and write to standard output"
            );
        }

        // A symbolic link is never followed, because somebody else may have pointed it to a place that the person does not intend.
        if (!overwrite && new FileInfo(path).LinkTarget is { } target)
        {
            throw Refusal($"{path} exists already, as a link to {Wording.Line(target)}", "name the file that it leads to, or another one");
        }

        if (!overwrite && File.Exists(path))
        {
            throw Refusal($"{path} exists already", "name another file, or add --force to replace it");
        }
    }

    /// <summary>The warning for a file that is about to replace a link; null if there is no link.</summary>
    internal static string? WarningOfLink(string path) =>
        new FileInfo(path).LinkTarget is { } target
            ? $"{path} was a link, and is a file of its own now; {Wording.Line(target)} is unchanged"
            : null;

    private static CommandFailedException Refusal(string message, string hint) => new(ExitCode.Output, "output", message, hint);
}
