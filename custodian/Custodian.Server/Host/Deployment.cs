using System.Collections.Immutable;
using Custodian.Protocol.Sets;
using Custodian.Server.Calls;
using Custodian.Server.Files;
using Custodian.Server.Settings;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>The file that the setting <c>deployment</c> names, as one server sees it.</summary>
/// <param name="Content">Null if the file is missing or has a mistake. Only <c>serve</c> refuses to run then.</param>
/// <param name="Problems">Why there is no content.</param>
internal sealed record Deployment(string Path, DeploymentFile? Content, IReadOnlyList<string> Problems)
{
    internal const string Setting = "deployment";

    /// <summary>The header of <c>/readyz</c> with the SHA-256 of the file that the server was started with, or <c>none</c>.</summary>
    internal const string Header = "x-deployment-sha256";

    private const string Source = "'custody deployment make' makes it from the cards of all servers";
    private const string NodeLife = "login_life_s";
    private const string VaultLife = "vault_login_life_s";

    /// <summary>If the operator checks this file before installing it: the sets that the server has now. Else null.</summary>
    internal IReadOnlyList<SetDraft>? Installed { get; init; }

    /// <summary>Whether the file has a mistake. It may be missing only while nobody has made it yet.</summary>
    internal bool IsWrong => Content is null && (Installed is not null || File.Exists(Path));

    /// <summary>
    /// Reads the file, and adds its issuers and origins to the settings. So this comes before they are read. Null without the setting.
    /// </summary>
    /// <param name="server">The name of this server.</param>
    /// <setting name="deployment">The file <see href="docs/operators/settings.md#serversjson">servers.json</see>, which adds issuers,
    /// origins and witnesses.</setting>
    internal static Deployment? Read(SettingsReader settings, string server, bool isVault)
    {
        if (settings.OptionalPath(Setting) is not { } path)
        {
            return null;
        }

        Deployment deployment = Load(path, server, isVault);
        if (deployment.Content is { } wanted && FindTakenIssuer(settings, wanted) is { } taken)
        {
            deployment = new Deployment(
                path,
                null,
                [$"{path} continues {taken}, an issuer of this server's own settings; if you agree, take that entry out of 'issuers'"]
            );
        }

        if (deployment.Content is { } content)
        {
            AddTo(settings, content, isVault);
        }

        settings.LacksDeployment = deployment.Content is null;
        foreach (string problem in deployment.Problems)
        {
            if (settings.ReadsFile(Setting))
            {
                settings.Mistake(Setting, problem);
            }
            else if (deployment.IsWrong)
            {
                settings.Warn(Setting, $"{problem}; this command goes on without the file");
            }
        }

        return deployment;
    }

    /// <summary>
    /// Says how the keys that the file has for this server differ from its own; null if they do not. The server still starts, because it
    /// has a new key after each rotation.
    /// </summary>
    /// <param name="own">The keys as <c>log keys</c> prints them.</param>
    internal string? CompareKeys(string server, IReadOnlyList<string> own)
    {
        if (Content is null)
        {
            return null;
        }

        string[] listed = [.. Content.Keys.GetValueOrDefault(NodeId.Parse(server), []).Select(key => key.ToString())];
        if (listed.Length > 0 && !listed.Intersect(own).Any())
        {
            return $"{Setting}: {Path} has only log keys for {server} that are not this server's; if 'init' ran here by mistake, stop the "
                + "server, move all files out of its data folder, and restore it; a restored vault needs your copy of log.key; "
                + "if the former keys are lost or replaced, make a new card, and from it a new file for all servers";
        }

        string? difference =
            listed.Except(own).Any() ? $"has log keys for {server} that are not this server's"
            : own.Except(listed).Any() ? $"lacks log keys of {server}"
            : null;
        return difference is null
            ? null
            : $"{Setting}: {Path} {difference}, so witnesses and users may refuse its log; make a new card, and from it a new file for all servers";
    }

    private static Deployment Load(string path, string server, bool isVault)
    {
        if (!File.Exists(path))
        {
            return new Deployment(path, null, [$"{FileFailure.DescribeMissing(path)}; {Source}"]);
        }

        try
        {
            var content = DeploymentFile.Parse(ReadStart(path));
            string[] problems = [.. FindMistakes(content, server, isVault).Select(Describe)];
            return new Deployment(path, problems.Length == 0 ? content : null, problems);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or FormatException)
        {
            return new Deployment(path, null, [Describe(FileFailure.Describe(failure))]);
        }

        // The text comes from the file, and goes to a terminal.
        string Describe(string problem) =>
            $"{path} cannot be used: {string.Concat(problem.Take(500).Select(c => char.IsControl(c) ? '?' : c))}";
    }

    /// <summary>Reads a byte more than the file may have.</summary>
    private static byte[] ReadStart(string path)
    {
        using FileStream file = File.OpenRead(path);
        byte[] room = new byte[DeploymentFile.Longest + 1];
        return room[..file.ReadAtLeast(room, room.Length, throwOnEndOfStream: false)];
    }

    /// <summary>Reads the file's values as if they were the only settings, so that a mistake has its place in the file.</summary>
    private static IEnumerable<string> FindMistakes(DeploymentFile content, string server, bool isVault)
    {
        var alone = new SettingsReader(new ConfigurationBuilder().AddInMemoryCollection().Build(), folder: "/");
        foreach ((int index, ImmutableDictionary<string, string> issuer) in content.Issuers.Index())
        {
            AddIssuer(alone, $"issuers:{index}", issuer, isVault);
        }

        AddOrigins(alone, content);
        IssuerSettings.ReadAll(alone);
        WebOrigins.Read(alone);
        alone.RefuseUnknown();
        IEnumerable<string> mistakes = alone.Mistakes.Select(mistake => $"{FieldOf(mistake.Setting, isVault)}: {mistake.Problem}");
        return isVault == (content.Vault?.Value == server) && content.SetsOf(server).Any()
            ? mistakes
            : mistakes.Append($"it does not list the {(isVault ? "vault" : "node")} {server}; {Source}, so add the card of this one");
    }

    /// <summary>The file's name for a setting: <c>issuers[0].issuer</c> for <c>issuers:0:issuer</c>.</summary>
    private static string FieldOf(string setting, bool isVault) =>
        string.Concat(
                setting
                    .Split(':')
                    .SkipWhile(part => part == "web")
                    .Select(part => char.IsAsciiDigit(part[0]) ? $"[{part}]" : $".{(isVault && part == NodeLife ? VaultLife : part)}")
            )
            .TrimStart('.');

    /// <summary>
    /// An issuer of the server's own settings whose accounts the file would open to another provider. They may be another customer's.
    /// </summary>
    private static string? FindTakenIssuer(SettingsReader settings, DeploymentFile content)
    {
        (string? Issuer, string? Continues)[] own =
        [
            .. settings
                .Items("issuers")
                .Select(item => (settings.Optional($"{item}:issuer"), settings.Optional($"{item}:continues:issuer"))),
        ];
        return content
            .Issuers.Select(entry => (Issuer: entry["issuer"].Trim(), Continues: entry.GetValueOrDefault("continues:issuer")?.Trim()))
            .Where(entry => entry.Continues is not null && !own.Contains(entry))
            .Select(entry => entry.Continues)
            .FirstOrDefault(former => own.Any(entry => (entry.Continues ?? entry.Issuer) == former));
    }

    private static void AddTo(SettingsReader settings, DeploymentFile content, bool isVault)
    {
        foreach (ImmutableDictionary<string, string> issuer in content.Issuers)
        {
            string? own = settings.Items("issuers").FirstOrDefault(item => settings.Optional($"{item}:issuer") == issuer["issuer"]);
            AddIssuer(settings, own ?? settings.AddItem("issuers"), issuer, isVault);
        }

        AddOrigins(settings, content);
    }

    /// <summary>Adds the fields that the entry does not have yet. So each field of the server's own entry wins.</summary>
    private static void AddIssuer(SettingsReader settings, string item, ImmutableDictionary<string, string> issuer, bool isVault)
    {
        (string Name, string Value)[] values =
        [
            .. issuer
                .Where(value => value.Key != (isVault ? NodeLife : VaultLife))
                .Select(value => (Name: value.Key == VaultLife ? NodeLife : value.Key, value.Value))
                .Where(value => !settings.Has($"{item}:{value.Name.Split(':')[0]}")),
        ];
        Array.ForEach(values, value => settings.Add($"{item}:{value.Name}", value.Value));
    }

    private static void AddOrigins(SettingsReader settings, DeploymentFile content)
    {
        foreach (string origin in content.Origins)
        {
            settings.Add(settings.AddItem("web:origins"), origin);
        }
    }
}
