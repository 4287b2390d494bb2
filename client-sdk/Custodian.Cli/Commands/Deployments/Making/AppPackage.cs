using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>
/// Reads the web app as <c>deploy/package.sh --app</c> packs it: <c>public/</c>, the template of <c>nginx.conf</c>, and <c>SHA256SUMS</c>.
/// Only the files in that list count. An archive is never unpacked to disk, so its own names and links lead nowhere.
/// </summary>
internal static partial class AppPackage
{
    /// <summary>The folder of the Debian package.</summary>
    internal const string Installed = "/usr/share/custodian-app";

    /// <summary>The one folder in the archive.</summary>
    private const string Top = "custodian-app/";

    private const int MostBytes = 128 * 1024 * 1024;

    /// <summary>The files, by their paths.</summary>
    /// <exception cref="CommandFailedException">It is no such app, or it is damaged.</exception>
    internal static Dictionary<string, byte[]> Read(string path)
    {
        try
        {
            return Directory.Exists(path)
                ? Listed(name => Path.Combine(path, name) is var file && File.Exists(file) ? File.ReadAllBytes(file) : null)
                : Listed(ReadArchive(path).GetValueOrDefault);
        }
        catch (Exception error)
            when (error
                    is IOException
                        or UnauthorizedAccessException
                        or ArgumentException
                        or InvalidDataException
                        or FormatException
                        or OverflowException
                        or NotSupportedException
                        or InvalidOperationException
            )
        {
            throw CommandFailedException.Usage(
                $"cannot read the web app in {path}: {Wording.OfFile(error)}",
                "install the package custodian-app, or name the app's archive with --app"
            );
        }
    }

    private static Dictionary<string, byte[]> Listed(Func<string, byte[]?> read)
    {
        Dictionary<string, byte[]> files = [];
        byte[] list = read(Site.ListName) ?? throw new FormatException($"it has no {Site.ListName}");
        foreach (string line in Encoding.UTF8.GetString(list).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            Match match = Line().Match(line);
            string name = match.Success
                ? match.Groups["name"].Value
                : throw new FormatException($"its {Site.ListName} names a file that is no part of an app's package");
            files[name] =
                read(name) is { } content && Convert.ToHexStringLower(SHA256.HashData(content)) == match.Groups["hash"].Value
                    ? content
                    : throw new FormatException($"its file {name} is missing or changed");
        }

        return new[] { Site.TemplateName, Site.ManifestName }.FirstOrDefault(name => !files.ContainsKey(name)) is { } missing
            ? throw new FormatException($"it has no {missing}")
            : files;
    }

    private static Dictionary<string, byte[]> ReadArchive(string path)
    {
        Dictionary<string, byte[]> files = [];
        using GZipStream unpacked = new(File.OpenRead(path), CompressionMode.Decompress);
        using TarReader archive = new(unpacked);
        long total = 0;
        while (archive.GetNextEntry() is { } entry)
        {
            total += entry.Length + 512;
            if (total > MostBytes)
            {
                throw new FormatException($"it is larger than {MostBytes / 1024 / 1024} MiB");
            }

            if (entry.Name.StartsWith(Top, StringComparison.Ordinal))
            {
                byte[] content = new byte[entry.Length];
                entry.DataStream?.ReadExactly(content);
                files[entry.Name[Top.Length..]] = content;
            }
        }

        return files;
    }

    /// <summary>No part of a name begins with a dot, so none leads out of the folder.</summary>
    [GeneratedRegex(@"^(?<hash>[0-9a-f]{64})  (?<name>nginx\.conf\.template|public(?:/[A-Za-z0-9_-][A-Za-z0-9_.-]*)+)\z")]
    private static partial Regex Line();
}
