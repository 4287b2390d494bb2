using System.Text;
using Custodian.Server.Files;

namespace Custodian.Server.Settings;

/// <summary>A file with secret text, such as a password. A setting names it, or it is a credential of systemd.</summary>
/// <param name="Setting">The setting that messages name.</param>
internal sealed record SecretFile(string Setting, string Path)
{
    private const int Longest = 4096;
    private const UnixFileMode Everybody = UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    /// <summary>The file that the setting names, or else the credential. Null if there is neither.</summary>
    internal static SecretFile? Find(SettingsReader settings, string setting, string credential) =>
        Find(settings, setting)
        ?? (
            Environment.GetEnvironmentVariable("CREDENTIALS_DIRECTORY") is { Length: > 0 } folder
            && System.IO.Path.Combine(folder, credential) is var loaded
            && File.Exists(loaded)
                ? new SecretFile(setting, loaded)
                : null
        );

    /// <summary>The file that the setting names. Null if it names none.</summary>
    internal static SecretFile? Find(SettingsReader settings, string setting)
    {
        if (settings.OptionalFile(setting) is not { } path)
        {
            return null;
        }

        if (File.Exists(path) && (File.GetUnixFileMode(path) & Everybody) != 0)
        {
            settings.Mistake(setting, $"every user may read {path}; run: chmod o-rw {path}");
        }

        return new SecretFile(setting, path);
    }

    /// <summary>Reads the file again. The byte order mark and the line end that an editor adds do not count.</summary>
    /// <exception cref="OperatorException">It cannot be read, or it is not one line.</exception>
    internal string Read() =>
        ReadText()?.TrimEnd('\r', '\n') is { Length: > 0 } line && !line.AsSpan().ContainsAny("\r\n\0")
            ? line
            : throw new OperatorException($"{Setting}: {Path} must have one line of 1 to {Longest} characters");

    /// <summary>
    /// Reads a file with a secret in each line, without the blanks around it. Empty lines stay, so that lines keep their numbers.
    /// </summary>
    /// <exception cref="OperatorException">It cannot be read, or is too long.</exception>
    internal string[] ReadLines() =>
        ReadText()?.ReplaceLineEndings("\n").Split('\n', StringSplitOptions.TrimEntries)
        ?? throw new OperatorException($"{Setting}: {Path} has more than {Longest} characters");

    /// <returns>Null if the file is too long.</returns>
    private string? ReadText()
    {
        try
        {
            using var reader = new StreamReader(Path, Encoding.UTF8, detectEncodingFromByteOrderMarks: true);
            char[] room = new char[Longest + 1];
            int length = reader.ReadBlock(room);
            string? text = length <= Longest ? new string(room, 0, length) : null;
            Array.Clear(room);
            return text;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new OperatorException($"{Setting}: {FileFailure.Describe(failure)}");
        }
    }
}
