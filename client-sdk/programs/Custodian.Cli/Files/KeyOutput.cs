using Custodian.Cli.Secrets;

namespace Custodian.Cli.Files;

/// <summary>Where a recovered key goes: a private file, or standard output for <c>-</c>.</summary>
internal sealed class KeyOutput : IDisposable
{
    /// <summary>The name that stands for standard output.</summary>
    internal const string StandardOutput = "-";

    private readonly PrivateFile? _file;
    private readonly bool _overwrite;
    private readonly Stream _standardOutput;

    private KeyOutput(PrivateFile? file, bool overwrite, Stream standardOutput) =>
        (_file, _overwrite, _standardOutput) = (file, overwrite, standardOutput);

    /// <summary>The file's full name, or null for standard output.</summary>
    internal string? Path => _file?.FullPath;

    /// <inheritdoc cref="PrivateFile.IsCommitted"/>
    internal bool IsCommitted => _file is { IsCommitted: true };

    /// <summary>Makes sure, before an attempt is spent, that the key can be written.</summary>
    /// <exception cref="CommandFailedException">It cannot, or the file exists and may not be replaced.</exception>
    internal static KeyOutput Claim(string name, bool overwrite, CommandEnvironment environment) =>
        new(name == StandardOutput ? null : PrivateFile.Claim(name, overwrite), overwrite, environment.Output);

    /// <summary>A name for the content that the key is about to replace: see <see cref="NumberedKeyFile.ForFormer"/>.</summary>
    internal string? NameForFormer(SecretBytes key) => _overwrite && Path is { } path ? NumberedKeyFile.ForFormer(path, key) : null;

    /// <summary>Writes the key, durably when it goes to a file.</summary>
    /// <param name="former">See <see cref="PrivateFile.Finish"/>.</param>
    /// <returns>See <see cref="PrivateFile.Commit"/>.</returns>
    /// <exception cref="CommandFailedException">The disk is full, or the file has come up meanwhile.</exception>
    internal string? Write(SecretBytes key, string? former) =>
        key.WithBytes(bytes =>
        {
            if (_file is not null)
            {
                return _file.Commit(bytes, former);
            }

            WriteToStandardOutput(bytes);
            return null;
        });

    private void WriteToStandardOutput(ReadOnlySpan<byte> bytes)
    {
        try
        {
            _standardOutput.Write(bytes);
            _standardOutput.Flush();
        }
        catch (IOException error)
        {
            throw new CommandFailedException(ExitCode.Output, "output", $"cannot write to standard output: {Wording.OfFile(error)}");
        }
    }

    /// <summary>Gives the place up, unless the key was written.</summary>
    public void Dispose() => _file?.Dispose();
}
