using System.Security.Cryptography;
using Custodian.Cli.Commands.Deployments.Checks;
using Custodian.Cli.Commands.Deployments.Making;
using Custodian.Cli.State.Setup;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.Commands.Deployments;

/// <summary><c>custody deployment extension</c>.</summary>
internal sealed class DeploymentExtensionCommand(CommandEnvironment environment)
{
    private const string Details = """
        Builds the browser extension from a release of the web app and the published files, as custody deployment make does. So a custodian
        can check it and publish it without trusting the service. Compare the fingerprint with yours, and read the settings that it does not
        cover. The exit status is 1 if the package of --compare differs. See docs/operators/extension.md.

        An update moves people's keys to its custodians. So always name the former version with --from. If the set has changed, the former
        custodians are asked. If too few have installed the new set, no package is written without the fingerprint.
        """;

    private const int MostNamed = 10;

    private readonly Argument<string> _source = FileArgument.Argument<string>(
        "PUBLISHED",
        "the folder with the published files, or their https address, such as https://app.acme.example/setup/"
    );

    private readonly Option<string> _app = AppPackage.NewOption();
    private readonly Option<string> _out = new("--out") { Description = "write the packages into this folder", HelpName = "DIR" };
    private readonly Option<string> _compare = new("--compare") { Description = "a .zip, .crx or .xpi to compare", HelpName = "FILE" };
    private readonly Option<string> _fingerprint = SetConfirmation.FingerprintOption();
    private readonly Option<string> _from = new("--from")
    {
        Description = "the package that people have now, or your copy of its published files",
        HelpName = "FORMER",
    };

    internal static Command Build(CommandEnvironment environment)
    {
        DeploymentExtensionCommand extension = new(environment);
        DocumentedCommand command = new("extension", "build the browser extension from the published files, or check a package", Details)
        {
            extension._source,
            extension._app,
            extension._out,
            extension._compare,
            extension._from,
            extension._fingerprint,
        };
        CommandBody.Attach(command, environment, extension.RunAsync);
        return command;
    }

    private async Task RunAsync(ParseResult parsed, Reporter reporter, CancellationToken cancellation)
    {
        string source = parsed.GetRequiredValue(_source);
        (PublishedApp published, string fingerprint) = await ReadAsync(new SetSource(environment, reporter), source, cancellation);
        var package = AppPackage.Read(parsed.GetValue(_app) ?? AppPackage.Installed);
        ImmutableArray<Extension> extensions = Extension.AllOf(published, published.Origins(source), package);
        await ConfirmAsync(parsed, reporter, published.Custodians, cancellation);
        ExtensionCheck? check = parsed.GetValue(_compare) is { } file ? ExtensionCheck.Of(file, extensions) : null;
        var archives = extensions.ToDictionary(one => one.ArchiveName, one => one.Zip());
        if (parsed.GetValue(_out) is { } folder)
        {
            Write(reporter, folder, archives);
        }

        Report(reporter, fingerprint, published, archives, check);
    }

    private async Task ConfirmAsync(ParseResult parsed, Reporter reporter, SetCopy found, CancellationToken cancellation)
    {
        SetCopy? former = parsed.GetValue(_from) is { } path ? await ReadFormerAsync(reporter, path, cancellation) : null;
        Caller caller = new(parsed, environment, reporter);
        string? given = parsed.GetValue(_fingerprint);
        bool onlyCompares = parsed.GetValue(_compare) is not null && parsed.GetValue(_out) is null;
        if (onlyCompares && former is not null)
        {
            SetConfirmation.Show(reporter, former.Parse().Set, found.Parse().Set);
            former = null;
        }

        if (former is not null || given is not null)
        {
            _ = await new SetConfirmation(caller).RequireAsync(former, found, given, cancellation);
        }
        else if (parsed.GetValue(_out) is not null)
        {
            caller.Object(Objections.UnconfirmedExtension);
        }
    }

    private async Task<SetCopy> ReadFormerAsync(Reporter reporter, string path, CancellationToken cancellation) =>
        Path.GetExtension(path).ToUpperInvariant() is ".ZIP" or ".CRX" or ".XPI"
            ? ExtensionCheck.SetIn(path)
            : await new SetSource(environment, reporter).ReadFormerAsync(path, cancellation);

    private static async Task<(PublishedApp, string Fingerprint)> ReadAsync(SetSource files, string source, CancellationToken cancellation)
    {
        try
        {
            // People know the address of the set file from custody setup.
            SetCopy.Neighbour read = files.InFolderOrAt(
                source.EndsWith(Deployment.SetName, StringComparison.Ordinal) ? source[..^Deployment.SetName.Length] : source
            );
            string app = await read(AppFile.Name, cancellation) ?? throw PublishedApp.Missing(AppFile.Name);
            PublishedApp published = await PublishedApp.ReadAsync(AppFile.Parse(Section.Parse(AppFile.Name, app)), read, cancellation);
            return (published, published.Custodians.Fingerprint().OfAll);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or FormatException)
        {
            throw CommandFailedException.Usage($"cannot use the files in {source}: {Wording.OfFile(error)}");
        }
    }

    private static void Write(Reporter reporter, string folder, Dictionary<string, byte[]> archives)
    {
        try
        {
            DiskSync.MakeFolder(folder);
            foreach ((string name, byte[] archive) in archives)
            {
                using PrivateFile file = PrivateFile.Claim(Path.Combine(folder, name), overwrite: true, forEverybody: true);
                reporter.WarnIfUnsynced(file.Commit(archive));
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CommandFailedException(
                ExitCode.Output,
                "output",
                $"cannot write into {folder}: {Wording.OfFile(error)}",
                "name another folder"
            );
        }
    }

    private static void Report(
        Reporter reporter,
        string fingerprint,
        PublishedApp published,
        Dictionary<string, byte[]> archives,
        ExtensionCheck? check
    )
    {
        JsonObject uncovered = published.App.ToJson();
        foreach ((string field, JsonNode? value) in published.Settings().Where(setting => setting.Key is "login" or "service"))
        {
            uncovered[field] = value?.DeepClone();
        }

        JsonObject hashes = new(
            archives.Select(one => KeyValuePair.Create<string, JsonNode?>(one.Key, Convert.ToHexStringLower(SHA256.HashData(one.Value))))
        );
        List<string> lines =
        [
            .. SetDifferences.Describe(published.Custodians.Parse().Set.ToDraft()).Select(Wording.Line),
            $"the published files have the fingerprint {fingerprint}; compare it with yours",
            "it does not cover these settings, nor all fields of the login, so read them:",
            .. uncovered.Select(field => $"  {field.Key}: {Wording.Line(JsonText.Compact(field.Value))}"),
            .. hashes.Select(one => $"{one.Value}  {one.Key}"),
        ];
        JsonObject result = new()
        {
            ["fingerprint"] = fingerprint,
            ["custodians"] = published.Settings()["custodians"]!.DeepClone(),
            ["app"] = uncovered,
            ["sha256"] = hashes,
        };
        if (check is (string browser, var differences))
        {
            result["browser"] = browser;
            result["differences"] = new JsonArray([.. differences.Select(text => (JsonNode)text)]);
            reporter.ExitStatus = differences.IsEmpty ? ExitCode.Done : ExitCode.Failed;
            lines.AddRange(differences.Take(MostNamed).Select(text => $"WRONG: {text}"));
            lines.Add(
                differences.IsEmpty
                    ? $"the package is this extension for {browser}"
                    : $"the package differs in {Wording.Count(differences.Length, "file")}: it is another version, or it was changed"
            );
        }

        reporter.Result(result, string.Join('\n', lines) + "\n");
    }
}
