namespace Custodian.Cli.Files;

/// <summary>A file that a command uses.</summary>
/// <param name="Use">The use of the file, as messages name it: <c>--out</c>, <c>standard input</c>.</param>
/// <param name="Path">The path that was given for it.</param>
internal readonly record struct NamedFile(string Use, string Path);

/// <summary>
/// Refuses a command that names one file for two uses. Two results in one file, or a result over an input, would destroy the first content,
/// perhaps the only copy of a key. If an owner key were also read as the private key, the custodians would keep the wrong one.
/// </summary>
internal static class DistinctFiles
{
    /// <summary>Checks the files of a command. Call it before anything is written, sent or asked.</summary>
    /// <param name="written">The files that the command will create or replace.</param>
    /// <param name="others">
    /// The files that it reads, and those that its output is redirected to. These may be the same among themselves.
    /// </param>
    /// <exception cref="CommandFailedException">A written file is also another file of the command.</exception>
    internal static void Require(IEnumerable<NamedFile> written, IEnumerable<NamedFile> others) => Require(written, others, Unwritable);

    /// <summary>Checks the files that a command reads.</summary>
    /// <param name="read">Files that must all be different.</param>
    /// <param name="others">Further files that it reads. These may be the same among themselves.</param>
    /// <exception cref="CommandFailedException">One file has two meanings.</exception>
    internal static void RequireOneMeaning(IEnumerable<NamedFile> read, IEnumerable<NamedFile> others) => Require(read, others, Ambiguous);

    private static void Require(
        IEnumerable<NamedFile> files,
        IEnumerable<NamedFile> others,
        Func<NamedFile, NamedFile, CommandFailedException> refusal
    )
    {
        Dictionary<FileIdentity, NamedFile> known = [];
        foreach (NamedFile file in others)
        {
            _ = FileIdentity.Of(file.Path) is { } identity && known.TryAdd(identity, file);
        }

        foreach (NamedFile file in files)
        {
            if (FileIdentity.Of(file.Path) is { } identity && !known.TryAdd(identity, file))
            {
                throw refusal(file, known[identity]);
            }
        }
    }

    private static CommandFailedException Unwritable(NamedFile written, NamedFile other) =>
        new(
            ExitCode.Output,
            "output",
            $"{written.Path} cannot be written for {written.Use}: it is the same file as {other.Use}",
            $"name another file for {written.Use}"
        );

    private static CommandFailedException Ambiguous(NamedFile read, NamedFile other) =>
        CommandFailedException.Usage(
            $"{read.Path} cannot be read for {read.Use}: it is the same file as {other.Use}",
            $"nothing was changed; name another file for {read.Use}"
        );
}
