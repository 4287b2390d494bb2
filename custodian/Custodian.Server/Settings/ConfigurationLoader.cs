using System.Collections;
using System.Text.Json;
using Custodian.Server.Files;

namespace Custodian.Server.Settings;

/// <summary>The configuration, or every mistake in it.</summary>
internal sealed record LoadedConfiguration<T>(T? Configuration, IReadOnlyList<SettingMistake> Mistakes)
    where T : class
{
    /// <summary>Settings that the operator should check, although the configuration is valid.</summary>
    internal IReadOnlyList<SettingMistake> Warnings { get; init; } = [];
}

/// <summary>
/// Puts the configuration together: the JSON file, over it environment variables (<c>CUSTODIAN_HSM__SESSIONS=8</c>), over them
/// <c>--override hsm:sessions=8</c> from the command line. The last override of a setting counts.
/// </summary>
internal static class ConfigurationLoader
{
    private const string EnvironmentPrefix = "CUSTODIAN_";

    /// <summary>Read by its own code, never as a setting: a PIN must not travel through a configuration tree.</summary>
    private const string PinVariable = EnvironmentPrefix + "PIN";

    /// <param name="overrides">Settings from the command line, <c>setting=value</c>.</param>
    /// <param name="read">Reads the settings by name; null when one of them is a mistake.</param>
    /// <param name="filesOf">See <see cref="SettingsReader"/>.</param>
    /// <param name="content">The settings of a file that is not written yet; null to read the file.</param>
    internal static LoadedConfiguration<T> Load<T>(
        string file,
        IReadOnlyList<string> overrides,
        Func<SettingsReader, T?> read,
        IReadOnlyList<string>? filesOf = null,
        KeyValuePair<string, string?>[]? content = null
    )
        where T : class
    {
        string path = Path.GetFullPath(file);
        if (content is null && !File.Exists(path))
        {
            return Failed<T>("--config", FileFailure.DescribeMissing(path));
        }

        List<SettingMistake> malformed =
        [
            .. overrides
                .Where(o => !o.Contains('=', StringComparison.Ordinal))
                .Select(o => new SettingMistake("--override", $"'{o}' is not of the form setting=value")),
        ];
        if (malformed.Count > 0)
        {
            return new LoadedConfiguration<T>(null, malformed);
        }

        try
        {
            IConfigurationRoot root = Build(path, content, overrides);
            var reader = new SettingsReader(root, Path.GetDirectoryName(path)!, filesOf);
            WarnOfEmpty(root, overrides, reader);
            return new LoadedConfiguration<T>(read(reader), reader.Mistakes) { Warnings = reader.Warnings };
        }
        catch (Exception error) when (error is InvalidDataException or FormatException or IOException or UnauthorizedAccessException)
        {
            string why = error.GetBaseException() is JsonException { LineNumber: { } line }
                ? $"it is not complete JSON: see line {line + 1}"
                : (error.InnerException ?? error).Message;
            return Failed<T>("--config", $"{path} cannot be used: {why}");
        }
    }

    /// <summary>
    /// An empty variable or override undoes the value in the file. Usually it comes from a script's variable that is not set, and the
    /// default may be less strict than the value.
    /// </summary>
    private static void WarnOfEmpty(IConfigurationRoot root, IReadOnlyList<string> overrides, SettingsReader reader)
    {
        IEnumerable<string> settings = FromEnvironment().Concat(overrides.Select(Split)).Select(setting => setting.Key);
        foreach (string key in settings.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (string.IsNullOrWhiteSpace(root[key]) && !root.GetSection(key).GetChildren().Any())
            {
                reader.Warn(
                    key,
                    $"is empty, as --override or as the variable {VariableOf(key)}; the default applies, not the value in the file"
                );
            }
        }
    }

    private static IConfigurationRoot Build(string path, KeyValuePair<string, string?>[]? content, IReadOnlyList<string> overrides)
    {
        var builder = new ConfigurationBuilder();
        return (
            content is null ? builder.AddJsonFile(path, optional: false, reloadOnChange: false) : builder.AddInMemoryCollection(content)
        )
            .AddInMemoryCollection(FromEnvironment())
            .AddInMemoryCollection(overrides.Select(Split).Reverse().DistinctBy(s => s.Key, StringComparer.OrdinalIgnoreCase))
            .Build();
    }

    private static IEnumerable<KeyValuePair<string, string?>> FromEnvironment() =>
        Environment
            .GetEnvironmentVariables()
            .Cast<DictionaryEntry>()
            .Where(v => IsSetting((string)v.Key) && !ServiceLinks.Contains((string)v.Key, (string?)v.Value ?? ""))
            .Select(v => new KeyValuePair<string, string?>(KeyOf((string)v.Key), (string?)v.Value));

    private static bool IsSetting(string variable) =>
        variable.StartsWith(EnvironmentPrefix, StringComparison.OrdinalIgnoreCase)
        && !variable.Equals(PinVariable, StringComparison.OrdinalIgnoreCase);

    private static string KeyOf(string variable) =>
        variable[EnvironmentPrefix.Length..].Replace("__", ConfigurationPath.KeyDelimiter, StringComparison.Ordinal);

    /// <summary>The environment variable that sets this.</summary>
    internal static string VariableOf(string setting) =>
        EnvironmentPrefix + setting.Replace(ConfigurationPath.KeyDelimiter, "__", StringComparison.Ordinal).ToUpperInvariant();

    private static KeyValuePair<string, string?> Split(string setting)
    {
        int equals = setting.IndexOf('=', StringComparison.Ordinal);
        return new(setting[..equals], setting[(equals + 1)..]);
    }

    private static LoadedConfiguration<T> Failed<T>(string setting, string problem)
        where T : class => new(null, [new SettingMistake(setting, problem)]);
}
