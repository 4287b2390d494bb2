using Custodian.Cli.Kit;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Device;

/// <summary><c>custody kit</c> and <c>custody reminder</c>: each writes a file from what this device knows, and asks nobody.</summary>
internal static class KitAndReminderCommand
{
    private const string KitDetails = """
        Writes a page for the day when this device is lost: how you log in then, who your custodians are, where your vault is, and what to
        type. It holds no secret and no private key. Open it in a browser, print it, and keep it where you find it without this device.
        An older page for the same custodians is replaced.

        custody setup reads the page's file on a new device. From the paper alone, scan its QR codes with a phone.

        With --sheet, the page also has the code of a recovery sheet for your drawer, which helps if you forget the secret. Lock that page
        away. All other options go with --sheet.
        """;

    private const string ReminderDetails = """
        Writes a calendar file with an event every 3 months: run custody check, while your device still works. Open it with your calendar.
        """;

    internal static Command BuildKit(CommandEnvironment environment) =>
        Build(
            environment,
            new DocumentedCommand("kit", "make a page to print, for the day when this device is lost", KitDetails),
            (files, path, overwrite) => files.WriteKit(path, overwrite),
            "open it in a browser, and print it"
        );

    internal static Command BuildReminder(CommandEnvironment environment) =>
        Build(
            environment,
            new DocumentedCommand("reminder", "make a calendar file that reminds you to try your secret", ReminderDetails),
            (files, path, overwrite) => files.WriteReminder(path, overwrite),
            "open it with your calendar"
        );

    private static DocumentedCommand Build(
        CommandEnvironment environment,
        DocumentedCommand command,
        Func<KitAndReminderFiles, string, bool, string> write,
        string next
    )
    {
        Option<string> output = new("--out") { Description = "where it is written", HelpName = "FILE" };
        Option<bool> force = new("--force") { Description = "replace a file that is there" };
        command.Add(output);
        command.Add(force);
        FileArgument.AddTo(command, output, "where it is written; the same as --out");
        CommandBody.Attach(command, environment, (parsed, reporter, _) =>
        {
            KitAndReminderFiles files = new(environment, reporter, SavedSetup.Required(environment, command));
            string path = write(files, parsed.GetRequiredValue(output), parsed.GetValue(force));
            reporter.Result(new JsonObject { ["file"] = path }, $"{path} is written: {next}\n");
            return Task.CompletedTask;
        });
        return command;
    }
}
