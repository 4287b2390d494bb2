using System.Globalization;
using Custodian.Server.Files;

namespace Custodian.Server.Settings;

/// <summary>One mistake in the configuration, for the operator: which setting, and what it should be.</summary>
internal sealed record SettingMistake(string Setting, string Problem)
{
    public override string ToString() => $"{Setting}: {Problem}";
}

/// <summary>
/// Reads settings by name and collects every mistake instead of stopping at the first. A setting that nothing asked for is a mistake as
/// well: a misspelt name must not silently mean its default.
/// </summary>
/// <remarks>
/// The comment of a method that reads a setting has a <c>setting</c> tag with its meaning for operators. A test makes
/// docs/reference/settings.md from these tags and from <see cref="OnAsked"/>, and fails if a tag is missing. The attributes <c>default</c>
/// and <c>range</c> are for values that are not constant.
/// </remarks>
/// <param name="folder">The folder that relative paths start from.</param>
/// <param name="filesOf">The sections whose files are read, such as <c>tls</c>; null for all. Other files may be missing.</param>
internal sealed class SettingsReader(IConfiguration configuration, string folder, IReadOnlyList<string>? filesOf = null)
{
    /// <summary>The settings that were removed, each with the one that replaces it.</summary>
    private static readonly Dictionary<string, string> Successors = new(StringComparer.OrdinalIgnoreCase)
    {
        ["limits:account_hsm_share"] = "limits:account_hsm_places",
        ["limits:lowest_rate"] = "limits:lowest_bytes_per_second",
    };

    private readonly List<SettingMistake> _mistakes = [];
    private readonly List<SettingMistake> _warnings = [];
    private readonly HashSet<string> _asked = new(StringComparer.OrdinalIgnoreCase);

    internal IReadOnlyList<SettingMistake> Mistakes => _mistakes;

    /// <summary>Settings that are valid, but probably do not do what the operator wants.</summary>
    internal IReadOnlyList<SettingMistake> Warnings => _warnings;

    /// <summary>Whether <c>deployment</c> names a file that is missing or wrong. Then the issuers and witnesses are not all known.</summary>
    internal bool LacksDeployment { get; set; }

    /// <summary>Is told each name that is asked for, with what the question shows of it. Null in a server.</summary>
    internal Action<string, SettingForm>? OnAsked { get; init; }

    /// <summary>Whether a setting is there, or any below its name.</summary>
    internal bool Has(string setting) => configuration.GetSection(setting).Exists();

    /// <summary>Adds a setting from the file of the deployment.</summary>
    internal void Add(string setting, string value) => configuration[setting] = value;

    /// <summary>The name for a further entry of a list. One value alone becomes the list's first entry.</summary>
    internal string AddItem(string list)
    {
        if (Optional(list) is { } alone)
        {
            configuration[list] = null;
            Add(AddItem(list), alone);
        }

        return Enumerable.Range(0, int.MaxValue).Select(index => $"{list}:{index}").First(item => !Has(item));
    }

    /// <summary>Notes a mistake once, also if several types read the setting.</summary>
    internal void Mistake(string setting, string problem)
    {
        var mistake = new SettingMistake(setting, problem);
        if (!_mistakes.Contains(mistake))
        {
            _mistakes.Add(mistake);
        }
    }

    internal void Warn(string setting, string problem) => _warnings.Add(new SettingMistake(setting, problem));

    internal string? Optional(string setting)
    {
        _asked.Add(setting);
        OnAsked?.Invoke(setting, new());
        string? value = configuration[setting];
        return string.IsNullOrWhiteSpace(value) ? null : value.Trim();
    }

    internal string Text(string setting, string fallback)
    {
        OnAsked?.Invoke(setting, new() { Default = fallback });
        return Optional(setting) ?? fallback;
    }

    /// <summary>Whether a setting is there with no value, such as an empty list.</summary>
    internal bool IsEmpty(string setting) => configuration[setting] is { } value && string.IsNullOrWhiteSpace(value);

    /// <summary>Whether any setting below this name is there.</summary>
    internal bool HasSection(string section)
    {
        OnAsked?.Invoke(section, new() { IsSection = true });
        return configuration.GetSection(section).GetChildren().Any();
    }

    internal string Required(string setting, string shouldBe)
    {
        OnAsked?.Invoke(setting, new() { IsRequired = true });
        string? value = Optional(setting);
        if (value is null)
        {
            Mistake(setting, $"is missing; {shouldBe}");
        }

        return value ?? "";
    }

    /// <summary>The indexes of a list of sections or values, such as <c>issuers:0</c>.</summary>
    internal IReadOnlyList<string> Items(string setting)
    {
        OnAsked?.Invoke(setting, new() { IsList = true });
        if (Optional(setting) is not null)
        {
            Mistake(setting, $"is a list; set its entries as {setting}:0, {setting}:1 and so on");
        }

        return [.. configuration.GetSection(setting).GetChildren().Select(c => c.Path)];
    }

    /// <summary>The same for a list of values, where one value alone is a list, too.</summary>
    internal IReadOnlyList<string> Values(string setting) => Optional(setting) is null ? Items(setting) : [setting];

    internal int Number(string setting, int fallback, int lowest, int highest)
    {
        OnAsked?.Invoke(setting, new() { Default = fallback, Range = (lowest, highest) });
        if (Optional(setting) is not { } text)
        {
            return fallback;
        }

        bool valid =
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int value) && value >= lowest && value <= highest;
        if (!valid)
        {
            Mistake(setting, $"is '{text}'; a whole number from {lowest} to {highest}");
        }

        return valid ? value : fallback;
    }

    /// <summary>True or false; false by default.</summary>
    internal bool Flag(string setting)
    {
        OnAsked?.Invoke(setting, new() { Default = false });
        bool value = false;
        if (Optional(setting) is { } text && !bool.TryParse(text, out value))
        {
            Mistake(setting, $"is '{text}'; true or false");
        }

        return value;
    }

    /// <summary>One of several words; the first is the default.</summary>
    internal string Choice(string setting, params ReadOnlySpan<string> words)
    {
        OnAsked?.Invoke(setting, new() { Default = words[0], Words = [.. words] });
        if (Optional(setting) is not { } text || words.Contains(text))
        {
            return Optional(setting) ?? words[0];
        }

        Mistake(setting, $"is '{text}'; one of: {string.Join(", ", words)}");
        return words[0];
    }

    /// <summary>A path, taken from the folder of the configuration file where it is relative.</summary>
    internal string? OptionalPath(string setting) => Optional(setting) is { } path ? Path.GetFullPath(path, folder) : null;

    /// <summary>Whether the file that a setting names is read, so that it must be usable.</summary>
    internal bool ReadsFile(string setting) => filesOf?.Contains(setting.Split(ConfigurationPath.KeyDelimiter)[0]) ?? true;

    /// <summary>A file that must be there if it is read.</summary>
    internal string? OptionalFile(string setting)
    {
        string? path = OptionalPath(setting);
        if (path is not null && ReadsFile(setting) && !File.Exists(path))
        {
            Mistake(setting, FileFailure.DescribeMissing(path));
            return null;
        }

        return path;
    }

    /// <summary>Tries the file that a setting names, if it is read and the setting has no mistake yet.</summary>
    /// <param name="read">Throws an <see cref="OperatorException"/> whose message begins with the setting.</param>
    internal void TryFile(string setting, Action read)
    {
        try
        {
            if (ReadsFile(setting) && !_mistakes.Exists(mistake => mistake.Setting == setting))
            {
                read();
            }
        }
        catch (OperatorException unusable)
        {
            Mistake(setting, unusable.Message[$"{setting}: ".Length..]);
        }
    }

    internal string RequiredPath(string setting, string shouldBe) =>
        Required(setting, shouldBe) is { Length: > 0 } path ? Path.GetFullPath(path, folder) : "";

    internal string RequiredFile(string setting, string shouldBe) =>
        Required(setting, shouldBe).Length > 0 ? OptionalFile(setting) ?? "" : "";

    /// <summary>Reports every setting that has a value and that no call above asked for.</summary>
    internal void RefuseUnknown()
    {
        foreach ((string key, string? value) in configuration.AsEnumerable())
        {
            if (value is not null && !_asked.Contains(key))
            {
                string advice = Successors.TryGetValue(key, out string? successor)
                    ? $"rename it to {successor}"
                    : "docs/reference/settings.md lists all settings";
                Mistake(
                    key,
                    $"is not a setting, in the file, as --override or as the variable {ConfigurationLoader.VariableOf(key)}; {advice}"
                );
            }
        }
    }
}
