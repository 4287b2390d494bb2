using Custodian.Cli.Commands.Deployments.Making;
using Custodian.Cli.Commands.Sets;

namespace Custodian.Cli.Commands.Deployments;

/// <summary><c>custody deployment make</c>.</summary>
internal sealed class DeploymentMakeCommand
{
    private const string Details = """
        Each run writes a new numbered folder into DIR, and points the link DIR/current at it. The folder has the files that you publish,
        servers.json for the nodes and the vault, the web app with its server block for nginx, and the app as a browser extension.
        Always use the same DIR: the next run compares with it, and refuses changes that would cost people their keys. See
        docs/operators/deployment.md.
        """;

    private readonly Argument<string> _file = FileArgument.Argument<string>("FILE", "the description, deployment.json");

    private readonly Option<string> _out = new("--out")
    {
        Description = "the folder that keeps every version of this deployment",
        HelpName = "DIR",
        Required = true,
    };

    private readonly Option<string> _app = AppPackage.NewOption();

    internal static Command Build(CommandEnvironment environment)
    {
        DeploymentMakeCommand make = new();
        DocumentedCommand command = new("make", "write the published files, the servers' file, the site and the extension", Details)
        {
            make._file,
            make._out,
            make._app,
        };
        CommandBody.Attach(command, environment, (parsed, reporter, _) => make.RunAsync(new Caller(parsed, environment, reporter)));
        return command;
    }

    private async Task RunAsync(Caller caller)
    {
        (ParseResult parsed, _, Reporter reporter) = caller;
        var description = Description.Read(parsed.GetRequiredValue(_file), InputFile.Read);
        var output = OutputFolder.Find(parsed.GetRequiredValue(_out));
        FormerDeployment? former = (output.FormerSetFile ?? description.From) is { } file
            ? FormerDeployment.Read(file, isAdopted: output.FormerSetFile is null)
            : null;
        var deployment = Deployment.Of(description, former);
        var addresses = AppAddresses.Of(description.App);
        Warning[] ofMove = output.Former is { } version ? [.. addresses.WarningsAfter(AppAddresses.Read(version))] : [];
        Dictionary<string, byte[]> files = deployment.Files();
        addresses.AddTo(files, hasOtherOrigins: !description.Origins.IsEmpty);
        MadeApp? app = null;
        if (description.App is not null)
        {
            var package = AppPackage.Read(parsed.GetValue(_app) ?? AppPackage.Installed);
            app = await MadeApp.AddToAsync(files, description, package, output);
        }

        // The service's own set is not checked, because it may have a single node.
        Objection[] ofSet = SetCommand.CheckSpareNodes(former?.Custodians.Set, deployment.Custodians.Set, "set.threshold");
        SetCommand.Weigh(caller, [.. deployment.Warnings, .. ofMove], ofSet);
        output.Write(files);
        reporter.Step(
            former is null
                ? "this is a new deployment; if people use these nodes already, remove the folder, and name their set file in set.from"
                : $"this continues {former.File}"
        );
        reporter.Step(deployment.Custodians.Promise);

        if (app is not null)
        {
            WarnOfApp(reporter, app, output);
        }

        Report(reporter, deployment, output);
    }

    private static void WarnOfApp(Reporter reporter, MadeApp app, OutputFolder output)
    {
        AppFile file = app.Published.App;
        string extension = $"version {file.ExtensionVersion} of the browser extension is in {output.Current}/{Extension.Folder}";
        if (app.HasNewExtension && file.Settings.ContainsKey("extension"))
        {
            reporter.Warn(
                $"{extension}, and nobody has it yet",
                "have it published. If the custodians have changed, reload nginx only after that; see docs/operators/extension.md"
            );
        }
        else if (app.HasNewExtension)
        {
            reporter.Step($"{extension}; see docs/operators/extension.md");
        }

        if (app.Published.HasOwnTrust)
        {
            reporter.Step("browsers ignore the cards' pins and authorities: each server needs a certificate from a public authority");
        }

        if (output.ClosedFolder() is { } closed)
        {
            reporter.Warn($"other users cannot enter {closed}, so nginx may not read the site", "use a folder such as /srv/custodian");
        }
    }

    private static void Report(Reporter reporter, Deployment deployment, OutputFolder output)
    {
        string fingerprint = deployment.Fingerprint().OfAll;
        string? address = deployment.Description.App?.SetupAddress;
        string serve = address is null
            ? $"publish the files of {output.Current}/{Deployment.Published} in one folder of a web server with https"
            : $"include {output.Current}/{ServerBlock.FileName} in nginx's configuration, and reload nginx";
        string setup = address is null ? "" : $"; those who use custody run: custody setup {Wording.Argument(address)}";
        reporter.Result(
            new JsonObject
            {
                ["folder"] = output.Next,
                ["fingerprint"] = fingerprint,
                ["setup_address"] = address,
            },
            $"""
            wrote {output.Next}, with the fingerprint {fingerprint}
            1. give {output.Current}/{Deployment.ServersName} to each server, check it with doctor, and start or restart it
            2. {serve}
            3. run custody deployment check {Wording.Argument(Path.GetDirectoryName(output.Current)!)}
            4. have the custodians give people the fingerprint{setup}

            """
        );
    }
}
