using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Sets;

/// <summary><c>custody set fingerprint</c>.</summary>
internal static class SetFingerprintCommand
{
    private const string Details = """
        Operators compare it over the phone: it is the same only if they have the same files. Users type it when they run custody setup, so
        do not send it together with them. It also covers login.json, log-keys.json, vault.json and vault-keys.json, if they are beside the
        set file. So run it in a folder with exactly the files that you publish.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = SetCommand.File();
        DocumentedCommand command = new("fingerprint", "20 letters and digits that stand for a set file", Details) { file };
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            SetInput input = ClientOptions.ReadSet("FILE", parsed.GetRequiredValue(file));
            CustodianLogin? login = LoginInput.Read(input, isNeeded: true, reporter);
            var read = await CompanionFiles.ReadAsync(SetSource.InFolder(Path.GetDirectoryName(input.LoginPath)!), Refuse, cancellation);
            CompanionFiles files = read.Usable(input.Set, login, Refuse);
            WarnOfMissingKeys(reporter, CustodianLogKeys.FileName, files.LogKeys, input.Set.Nodes.Select(node => node.Id));
            WarnOfMissingKeys(
                reporter,
                CompanionFiles.VaultKeysName,
                files.VaultKeys,
                files.Place is { } vault ? [NodeId.Parse(vault.Id.Value)] : []
            );
            Report(reporter, SetupFingerprint.Of(input.Set, login, files), files, hasLogin: login is not null);
        });
        return command;
    }

    private static void Refuse(string name, string mistake) =>
        throw CommandFailedException.Usage($"the {name} beside the set file cannot be used: {mistake}", "correct it, or move it away");

    private static void WarnOfMissingKeys(Reporter reporter, string name, string? keys, IEnumerable<NodeId> logs)
    {
        ImmutableArray<NodeId> missing = keys is null ? [] : [.. logs.Except(CustodianLogKeys.Parse(keys).Nodes)];
        if (!missing.IsEmpty)
        {
            reporter.Warn($"{name} has no keys of {NodeReport.Join(missing)}", "add them, or users cannot check their history there");
        }
    }

    private static void Report(Reporter reporter, SetupFingerprint fingerprint, CompanionFiles files, bool hasLogin)
    {
        string[] covered = hasLogin ? [CustodianLogin.FileName, .. files.Names] : [.. files.Names];
        reporter.Result(
            new JsonObject
            {
                ["fingerprint"] = fingerprint.OfAll,
                ["covers"] = new JsonArray([.. covered.Select(name => (JsonNode)name)]),
                ["set_fingerprint"] = fingerprint.OfSet,
            },
            fingerprint.OfAll + "\n"
        );
        if (files != CompanionFiles.None)
        {
            reporter.Step($"it covers the set file, {string.Join(", ", covered)}");
            reporter.Step($"apps that check only the set file and its login need {fingerprint.OfSet}");
        }
    }
}
