using System.CommandLine.Invocation;
using Custodian.Cli.Kit;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Sheets;

/// <summary><c>custody kit --sheet</c>: the recovery kit, with a sheet for the drawer on its page.</summary>
internal static class KitSheet
{
    /// <summary>Adds <c>--sheet</c> and its options. Without it, the command does as before, and asks nobody.</summary>
    internal static Command AddTo(Command kit, CommandEnvironment environment)
    {
        var plain = (AsynchronousCommandLineAction)kit.Action!;
        Option<bool> sheet = new("--sheet")
        {
            Description = "put a recovery sheet for your drawer on the page; see custody sheet make --help",
        };
        kit.Add(sheet);
        int own = kit.Options.Count;
        SheetMaking making = new(kit);
        KeyCommandRunner.Attach(kit, environment, adjust: null, takesSecret: true, SheetMaking.Interrupted, (call, cancellation) =>
            RunAsync(call, making, cancellation)
        );
        kit.RefuseIf(
            result => !result.GetValue(sheet) && kit.Options.Skip(own).Any(option => result.GetResult(option) is { Implicit: false }),
            "without --sheet, custody kit takes only a file and --force"
        );
        kit.RefuseIf(
            result => result.GetResult("--set") is not null,
            "the kit is that of custody setup; with --set, run custody sheet make"
        );
        var withSheet = (AsynchronousCommandLineAction)kit.Action!;
        kit.SetAction((parsed, cancellation) => (parsed.GetValue(sheet) ? withSheet : plain).InvokeAsync(parsed, cancellation));
        return kit;
    }

    private static async Task RunAsync(KeyCommandContext call, SheetMaking making, CancellationToken cancellation)
    {
        string path = call.Parsed.GetRequiredValue<string>("--out");
        making.Owner.RequireOther(call, path);
        KitAndReminderFiles files = new(
            call.Environment,
            call.Reporter,
            SavedSetup.Required(call.Environment, call.Parsed.CommandResult.Command)
        );
        RecoveryKit kit = files.Kit();
        bool wasThere = File.Exists(path);
        using PrivateFile file = KitAndReminderFiles.ClaimKit(kit, path, call.Parsed.GetValue<bool>("--force"));
        bool isMade = false;
        try
        {
            await making.RunAsync(call, SheetKind.Drawer, former: null, file, sheet => KitPage.Html(kit, sheet), cancellation);
            isMade = true;
        }
        finally
        {
            // custody setup reads this file on a new device. So it comes back, without the code.
            if ((isMade || wasThere) && !File.Exists(path))
            {
                call.Reporter.Step($"{files.WriteKit(path, overwrite: false)} has the page without the sheet");
            }
        }
    }
}
