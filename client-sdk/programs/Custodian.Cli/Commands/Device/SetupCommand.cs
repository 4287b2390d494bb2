using Custodian.Cli.State;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Device;

/// <summary><c>custody setup</c>.</summary>
internal static class SetupCommand
{
    private const string Details = """
        Reads the list of your custodians and keeps a copy, so that no other command needs to be told. It also takes the files beside the list:
        where your vault is, and the keys that check your history. Run it once on each device, and again when the makers of the app say so;
        then without an address it reads the last one again.

        The fingerprint is 20 letters and digits that stand for these files. Get it from one of the custodians, and not from the same place
        as the address. You type it the first time, and for a new vault or new keys.

        If the list has changed, your former custodians are asked. If enough of them have installed it, it needs no fingerprint.

        With --json, files names the files for your vault and your history that this device has. unconfirmed names the new
        custodians that nobody has confirmed. fingerprint is null until the list is confirmed.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string?> source = FileArgument.Argument<string?>(
            "ADDRESS",
            "the https address of the list of custodians, or a file from the app. The file of a recovery kit works, too",
            ArgumentArity.ZeroOrOne
        );
        Option<string> fingerprint = SetConfirmation.FingerprintOption();
        Option<bool> code = new("--code") { Description = "log in on another device, if this one has no browser" };
        DocumentedCommand command = new("setup", "begin here: tell this device who your custodians are, and log in", Details)
        {
            source,
            fingerprint,
            code,
        };
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            StateFolder folder = StateFolder.Required(environment);
            SavedSetup? former = ReadFormer(environment, reporter);
            FoundSet found = await new SetSource(environment, reporter).ReadAsync(
                PlaceOf(parsed.GetValue(source) ?? former?.Source),
                cancellation
            );
            (CustodianSet set, CustodianLogin? login) = found.Copy.Parse();
            Show(set, reporter);
            SetupChange change = new(former, found);
            var (typed, isVoted) = await AskAsync(
                new Caller(parsed, environment, reporter),
                change,
                parsed.GetValue(fingerprint),
                cancellation
            );
            bool isLoggedIn = SavedLogin.User(folder, login) is not null;
            if (!isLoggedIn)
            {
                // The saved login is that of a former login server, so it has no use any more.
                SavedLogin.Forget(folder);
            }

            if (change.TakesCompanions(typed))
            {
                // The vault comes first. After a crash here, the next setup still finds these files new, and offers them again.
                SetupVault.Adopt(environment, reporter, found.Copy.CompanionsOrNone);
            }

            SavedSetup setup = change.Result(typed, isVoted);
            bool isSourceLasting = SetSource.IsAddress(setup.Source) || LastingPath.Of(setup.Source) is not null;
            (isSourceLasting ? setup : setup with { Source = "" }).Write(folder);
            WarnOfCompanions(reporter, change, setup);
            WarnOfPage(reporter, change, setup);
            Report(reporter, setup);
            if (login is not null && reporter.IsForPerson && !isLoggedIn)
            {
                _ = await new LoginDialogue(environment, reporter).RunAsync(login, parsed.GetValue(code), cancellation);
            }

            reporter.Step(NextStep.Text(environment).TrimEnd());
        });
        return command;
    }

    private static async Task<(FingerprintCoverage Typed, bool IsVoted)> AskAsync(
        Caller caller,
        SetupChange change,
        string? given,
        CancellationToken cancellation
    )
    {
        SetConfirmation confirmation = new(caller) { IsOfDevice = true };
        var (typed, isVoted) = await confirmation.RequireAsync(change.Former?.Confirmed, change.Found.Copy, given, cancellation);
        if (typed == FingerprintCoverage.Nothing && change.HasNewCompanions)
        {
            FingerprintQuestion question = new(
                caller.Environment,
                change.Found.Copy.Fingerprint(),
                isFirst: false,
                caller.Reporter.IsForPerson
            );
            typed = await question.OfferAsync(cancellation);
        }

        return (typed, isVoted);
    }

    /// <summary>A damaged setup must not stand in the way of a new one. Its fingerprint has to be typed again.</summary>
    private static SavedSetup? ReadFormer(CommandEnvironment environment, Reporter reporter)
    {
        try
        {
            SavedSetup? former = SavedSetup.Find(environment);
            _ = former?.Current.Fingerprint();
            _ = former?.Confirmed.Parse();
            return former;
        }
        catch (Exception damaged) when (damaged is CommandFailedException or CustodianSetException or FormatException)
        {
            reporter.Warn($"the former setup cannot be used: {Wording.Of(damaged)}", "it is replaced now");
            return null;
        }
    }

    private static string PlaceOf(string? source) =>
        string.IsNullOrEmpty(source)
            ? throw CommandFailedException.Usage(
                "custody setup needs the address of your custodians",
                "custody setup ADDRESS, with the address that you got from the app; see also custody setup --help"
            )
        : SetSource.IsAddress(source) ? source
        : !File.Exists(source) && SetSource.IsBareAddress(source)
            ? throw CommandFailedException.Usage(
                $"there is no file {source}",
                $"if it is an address, type custody setup {Wording.Argument($"https://{source}")}"
            )
        : Path.GetFullPath(source);

    private static void Show(CustodianSet set, Reporter reporter)
    {
        reporter.Step(
            $"the custodians of {set.Id}; any {set.Threshold} of these {set.Participants.Length} and your secret give a key back:"
        );
        foreach (CustodianNode node in set.Participants)
        {
            reporter.Step($"  {Wording.Line(node.Operator)}, {Wording.Line(node.Region)}");
        }
    }

    private static void WarnOfCompanions(Reporter reporter, SetupChange change, SavedSetup setup)
    {
        if (!change.Differs(setup.Current))
        {
            return;
        }

        if (change.HasNewCompanions)
        {
            reporter.Warn(
                $"no fingerprint that you typed covers these files, so they were not taken: {string.Join(", ", change.Found.Copy.CompanionsOrNone.Names)}",
                "your key does not need them; for your vault and your history, get the newest fingerprint from a custodian, and "
                    + "run custody setup again"
            );
        }
        else
        {
            reporter.Warn(
                $"these files are no longer beside the set of custodians, so this device keeps its copies: {string.Join(", ", setup.Current.CompanionsOrNone.Names)}"
            );
        }
    }

    /// <summary>
    /// The printed page has the custodians of its day, and their fingerprint. A person may need it when this device is gone.
    /// </summary>
    private static void WarnOfPage(Reporter reporter, SetupChange change, SavedSetup setup)
    {
        if (change.Former is { } former && former.Current.Fingerprint() != setup.Current.Fingerprint())
        {
            reporter.Warn(
                "the files of your custodians have changed: if you printed a page for the day when this device is lost, that page is out of date",
                // Without the new files, the page would have a fingerprint that its own address does not accept.
                (change.Differs(setup.Current) ? "first run custody setup with the newest fingerprint; then " : "")
                    + "run custody kit kit.html, and print the new page"
            );
        }
    }

    private static void Report(Reporter reporter, SavedSetup setup)
    {
        CustodianSet set = setup.Current.Parse().Set;
        CompanionFiles files = setup.Current.CompanionsOrNone;

        // The fingerprint of an unconfirmed set is not shown, because the person could type it back in place of asking a custodian.
        string? fingerprint = setup.IsConfirmed() ? setup.Current.Fingerprint().OfAll : null;
        string standing = fingerprint is null ? "nobody has confirmed their last change" : $"their fingerprint is {fingerprint}";
        reporter.Result(
            new JsonObject
            {
                ["set_id"] = set.Id.Value,
                ["threshold"] = set.Threshold,
                ["source"] = setup.Source,
                ["fingerprint"] = fingerprint,
                ["unconfirmed"] = RecordReport.Names([.. setup.Unconfirmed().Select(node => node.Id)]),
                ["custodians"] = new JsonArray([
                    .. set.Participants.Select(n => new JsonObject
                    {
                        ["node_id"] = n.Id.Value,
                        ["operator"] = n.Operator,
                        ["region"] = n.Region,
                    }),
                ]),
                ["vault_id"] = files.Place?.Id.Value,
                ["files"] = new JsonArray([.. files.Names.Select(name => (JsonNode)name)]),
            },
            $"this device knows your custodians{(files.Vault is null ? "" : " and their vault")} now; {standing}\n"
        );
    }
}
