using System.Globalization;
using System.Text.Json.Nodes;
using Custodian.Server.Files;
using Custodian.Server.Settings;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>
/// The settings that <c>init</c> makes from its flags. If the file exists, it stays as it is, and the flags must agree with it. So the same
/// command can be repeated.
/// </summary>
internal sealed class FirstSettings
{
    private readonly string[] _overrides;
    private readonly List<Entry> _entries = [];

    /// <param name="Flag">The flag that gives the setting, for messages.</param>
    /// <param name="Value">Null if there is neither a flag nor a default. A path is absolute.</param>
    private sealed record Entry(string Setting, string Flag, string? Value, bool IsGiven, bool IsPath);

    /// <param name="overrides">They go into a new file, too. Otherwise the server would start with other settings than it was made with.</param>
    internal FirstSettings(string file, string[] overrides)
    {
        (Path, _overrides) = (System.IO.Path.GetFullPath(file), overrides);
        IsNew = !System.IO.Path.Exists(Path);
    }

    internal string Path { get; }

    internal bool IsNew { get; }

    /// <summary>The content of a new file.</summary>
    internal string Text => Tree([.. Values.Select(one => (one.Key.Split(':'), one.Value!))]).ToJsonString(Terminal.Readable) + "\n";

    private string Folder => System.IO.Path.GetDirectoryName(Path)!;

    private IEnumerable<KeyValuePair<string, string?>> Values
    {
        get
        {
            var values = new OrderedDictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
            _entries.ForEach(entry => values[entry.Setting] = entry is { IsPath: true, Value: { } path } ? Shorten(path) : entry.Value);
            foreach (string[] pair in _overrides.Select(one => one.Split('=', 2)).Where(pair => pair.Length == 2))
            {
                values[pair[0]] = pair[1];
            }

            return values.Where(one => !string.IsNullOrWhiteSpace(one.Value));
        }
    }

    /// <param name="given">The value of the flag; null without the flag.</param>
    internal void Add(string setting, string flag, string? given, string? usual = null) =>
        _entries.Add(new Entry(setting, flag, given?.Trim() ?? usual, given is not null, IsPath: false));

    /// <inheritdoc cref="Find" path="/param"/>
    internal void AddPath(string setting, string flag, string? given, string? usual) =>
        _entries.Add(new Entry(setting, flag, Find(given, usual), given is not null, IsPath: true));

    /// <summary>The absolute path.</summary>
    /// <param name="given">A path from the current folder; null without the flag.</param>
    /// <param name="usual">A path from the folder of the settings.</param>
    /// <exception cref="OperatorException">The server would find another file at this path.</exception>
    internal string? Find(string? given, string? usual) =>
        given is not null
            ? LastingPath.Of(given) ?? throw new OperatorException($"{given} exists only during this command; name a file that stays")
        : usual is not null ? System.IO.Path.GetFullPath(usual, Folder)
        : null;

    /// <summary>Checks the settings, and writes nothing.</summary>
    internal LoadedConfiguration<T> Load<T>(Func<SettingsReader, T?> read)
        where T : class
    {
        string[] filesOf = ["tls"];
        if (!IsNew)
        {
            return ConfigurationLoader.Load(Path, _overrides, settings => Agrees(settings) ? read(settings) : null, filesOf);
        }

        LoadedConfiguration<T> loaded = ConfigurationLoader.Load(Path, _overrides, read, filesOf, content: [.. Values]);
        return loaded with { Mistakes = [.. loaded.Mistakes.Select(mistake => mistake with { Setting = NameOf(mistake.Setting) })] };
    }

    /// <summary>Whether the server is made already.</summary>
    /// <exception cref="OperatorException">
    /// New settings name a database that exists, the folder cannot hold one, or the server has lost its database.
    /// </exception>
    internal bool FindServer(ServerSettings settings)
    {
        if (settings.Database.Exists())
        {
            return IsNew
                ? throw new OperatorException(
                    $"{settings.Database.Name} is there already, but {Path} is not; name that server's settings with --config, or another folder with --data"
                )
                : true;
        }

        if (!settings.Database.IsShared)
        {
            // The first 'serve' writes this file. An empty database would make every user a newcomer.
            if (File.Exists(SubjectClaims.PathIn(settings.DataFolder)))
            {
                throw new OperatorException(
                    $"this server has served, and {settings.Database.Name} is missing; run '{settings.ProgramName} restore' with a backup"
                );
            }

            string folder = settings.DataFolder;
            while (!Directory.Exists(folder))
            {
                folder = System.IO.Path.GetDirectoryName(folder)!;
            }

            NetworkFolder.Refuse(folder);
        }

        return false;
    }

    /// <summary>Makes the data folder, and then a new file. A crash leaves the whole file or none.</summary>
    /// <exception cref="IOException">One of them cannot be made.</exception>
    internal void Write(ServerSettings settings)
    {
        DurableFile.MakeFolder(settings.DataFolder);
        if (IsNew)
        {
            DiskSync.MakeFolder(Folder);
            DurableFile.WriteNew(Path, ".new", unfinished => File.WriteAllText(unfinished, Text));
        }
    }

    /// <summary>The lines for the operator after the server is made.</summary>
    internal void WriteNextSteps(ServerSettings settings, TextWriter text)
    {
        text.WriteLine($"settings  {Path}");
        text.WriteLine("next      send the card to the person who runs 'custody deployment make'");
        text.WriteLine(
            settings.Deployment is { Content: null } awaited
                ? $"          put their servers.json at {awaited.Path}, and start '{settings.ProgramName} serve'"
                : $"          start '{settings.ProgramName} serve'"
        );
    }

    private bool Agrees(SettingsReader settings)
    {
        foreach (Entry entry in _entries.Where(entry => entry.IsGiven))
        {
            string? found = entry.IsPath ? settings.OptionalPath(entry.Setting) : settings.Optional(entry.Setting);
            if (found?.TrimEnd('/') != entry.Value!.TrimEnd('/'))
            {
                settings.Mistake(
                    entry.Flag,
                    $"is '{entry.Value}', but {Path} has {(found is null ? "nothing" : $"'{found}'")} as {entry.Setting}; "
                        + "init never changes settings, so edit that file, or name another with --config"
                );
            }
        }

        return settings.Mistakes.Count == 0;
    }

    private string NameOf(string setting) =>
        _entries.Find(entry => entry.Setting == setting || entry.Setting == $"{setting}:0")?.Flag ?? setting;

    /// <summary>Files beside the settings get relative paths, so that the folder can move.</summary>
    private string Shorten(string path) => path.StartsWith($"{Folder}/", StringComparison.Ordinal) ? path[(Folder.Length + 1)..] : path;

    private static JsonNode Tree((string[] Names, string Value)[] settings)
    {
        if (settings.FirstOrDefault(setting => setting.Names.Length == 0).Value is { } value)
        {
            return value;
        }

        KeyValuePair<string, JsonNode?>[] members =
        [
            .. settings
                .GroupBy(setting => setting.Names[0], StringComparer.OrdinalIgnoreCase)
                .Select(group => KeyValuePair.Create(group.Key, (JsonNode?)Tree([.. group.Select(one => (one.Names[1..], one.Value))]))),
        ];
        return members.Index().All(member => member.Item.Key == member.Index.ToString(CultureInfo.InvariantCulture))
            ? new JsonArray([.. members.Select(member => member.Value)])
            : new JsonObject(members);
    }
}
