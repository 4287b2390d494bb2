using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>
/// The web app as <c>deploy/package.sh --app</c> packs it. Only the files in its lists <c>SHA256SUMS</c> count. An archive is never
/// unpacked to disk, so its own names and links lead nowhere.
/// </summary>
/// <param name="Site">The files of <c>public/</c> and the template of <c>nginx.conf</c>, by their paths.</param>
/// <param name="Extension">The files of the folder <c>extension</c>, by their names.</param>
internal sealed partial record AppPackage(Dictionary<string, byte[]> Site, Dictionary<string, byte[]> Extension)
{
    /// <summary>The folder of the Debian package.</summary>
    internal const string Installed = "/usr/share/custodian-app";

    /// <summary>The one folder in the archive.</summary>
    private const string Top = "custodian-app/";

    private const string List = Making.Site.ListName;
    private const int MostBytes = (int)ReadLimit.Package;

    /// <summary>The option that names the package.</summary>
    internal static Option<string> NewOption() =>
        new("--app") { Description = $"the web app, as a folder or a .tar.gz; default {Installed}", HelpName = "PATH" };

    /// <exception cref="CommandFailedException">It is no such app, or it is damaged.</exception>
    internal static AppPackage Read(string path)
    {
        try
        {
            return Directory.Exists(path)
                ? Of(name =>
                    Path.Combine(path, name) is var file && File.Exists(file) ? SharedFile.ReadBytes(file, ReadLimit.Package) : null
                )
                : Of(ReadArchive(path).GetValueOrDefault);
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

    private static AppPackage Of(Func<string, byte[]?> read)
    {
        const string folder = Making.Extension.Folder + "/";
        string[] ofExtension = [Making.Extension.ScriptName, .. Making.Extension.Browsers.Select(browser => $"{browser}.json")];
        return new AppPackage(Listed(read, "", [Making.Site.TemplateName, Making.Site.ManifestName]), Listed(read, folder, ofExtension));
    }

    /// <summary>The files that the list in a folder names: the needed ones, and those of <c>public/</c>.</summary>
    private static Dictionary<string, byte[]> Listed(Func<string, byte[]?> read, string folder, string[] needed)
    {
        Dictionary<string, byte[]> files = [];
        byte[] list = read(folder + List) ?? throw new FormatException($"it has no {folder}{List}");
        foreach (string line in Encoding.UTF8.GetString(list).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            Match match = Line().Match(line);
            string name = match.Groups["name"].Value;
            if (!needed.Contains(name) && !name.StartsWith("public/", StringComparison.Ordinal))
            {
                throw new FormatException($"its {folder}{List} names a file that is no part of an app's package");
            }

            files[name] =
                read(folder + name) is { } content && Convert.ToHexStringLower(SHA256.HashData(content)) == match.Groups["hash"].Value
                    ? content
                    : throw new FormatException($"its file {folder}{name} is missing or changed");
        }

        return needed.FirstOrDefault(name => !files.ContainsKey(name)) is { } missing
            ? throw new FormatException($"it has no {folder}{missing}")
            : files;
    }

    private static Dictionary<string, byte[]> ReadArchive(string path)
    {
        Dictionary<string, byte[]> files = [];
        using GZipStream unpacked = new(SharedFile.OpenRead(path), CompressionMode.Decompress);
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
    [GeneratedRegex(@"^(?<hash>[0-9a-f]{64})  (?<name>[a-z][a-z.]*(?:/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*)\z")]
    private static partial Regex Line();
}
