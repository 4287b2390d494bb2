using Custodian.Cli.State;

namespace Custodian.Cli.Commands;

/// <summary><c>custody setup</c>.</summary>
internal static class SetupCommand
{
    private const string Details = """
        Reads the list of your custodians and keeps a copy, so that no other command needs to be told. Run it once on each device, and again
        when the makers of the app say so; then without an address it reads the last one again.

        The fingerprint is 20 letters and digits that stand for these custodians. The makers of the app give it to you separately from the
        address, such as on paper. You type it on the first time, and whenever so many custodians have changed that false ones could
        guess your secret.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string?> source = FileArgument.Argument<string?>(
            "ADDRESS",
            "the https address of the list of custodians, or a file from the app. The file of a recovery kit works, too",
            ArgumentArity.ZeroOrOne
        );
        Option<string> fingerprint = new("--fingerprint")
        {
            Description = "the fingerprint, in place of typing it when asked",
            HelpName = "TEXT",
        };
        Option<bool> code = new("--code") { Description = "log in with a code to type on another device, if this one has no browser" };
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
            (string place, SetCopy copy) = await new SetSource(environment, reporter).ReadAsync(
                PlaceOf(parsed.GetValue(source) ?? former?.Source),
                cancellation
            );
            (CustodianSet set, CustodianLogin? login) = copy.Parse();
            Show(set, reporter);
            FingerprintQuestion question = new(environment, mayAsk: reporter.IsForPerson);
            bool isConfirmed = await question.AskAsync(former, set, login, parsed.GetValue(fingerprint), cancellation);
            bool isLoggedIn = SavedLogin.User(folder, login) is not null;
            if (!isLoggedIn)
            {
                // The saved login is that of a former login server, so it has no use any more.
                SavedLogin.Forget(folder);
            }

            new SavedSetup(place, copy, isConfirmed ? copy : former!.Confirmed).Write(folder);
            Report(reporter, place, set, login);
            WarnOfPage(reporter, former, set, login);
            if (login is not null && reporter.IsForPerson && !isLoggedIn)
            {
                _ = await new LoginDialogue(environment, reporter).RunAsync(login, parsed.GetValue(code), cancellation);
            }

            reporter.Step(NextStep.Text(environment).TrimEnd());
        });
        return command;
    }

    /// <summary>A damaged setup must not stand in the way of a new one. Its fingerprint has to be typed again.</summary>
    private static SavedSetup? ReadFormer(CommandEnvironment environment, Reporter reporter)
    {
        try
        {
            SavedSetup? former = SavedSetup.Find(environment);
            _ = former?.Current.Parse();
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
        source is null
            ? throw CommandFailedException.Usage(
                "custody setup needs the address of your custodians",
                "custody setup ADDRESS, with the address that you got from the app; see also custody setup --help"
            )
        : SetSource.IsAddress(source) ? source
        : !File.Exists(source) && SetSource.IsBareAddress(source)
            ? throw CommandFailedException.Usage($"there is no file {source}", $"if it is an address, type custody setup https://{source}")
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

    /// <summary>The printed page has the custodians of its day, and their fingerprint. A person may need it when this device is gone.</summary>
    private static void WarnOfPage(Reporter reporter, SavedSetup? former, CustodianSet set, CustodianLogin? login)
    {
        if (
            former?.Current.Parse() is var (known, knownLogin)
            && CustodianSet.Fingerprint(known, knownLogin) != CustodianSet.Fingerprint(set, login)
        )
        {
            reporter.Warn(
                "your custodians have changed: if you printed a page for the day when this device is lost, that page is out of date",
                "run custody kit kit.html, and print the new page"
            );
        }
    }

    private static void Report(Reporter reporter, string place, CustodianSet set, CustodianLogin? login)
    {
        string fingerprint = CustodianSet.Fingerprint(set, login);
        reporter.Result(
            new JsonObject
            {
                ["set_id"] = set.Id.Value,
                ["threshold"] = set.Threshold,
                ["source"] = place,
                ["fingerprint"] = fingerprint,
                ["custodians"] = new JsonArray([
                    .. set.Participants.Select(n => new JsonObject
                    {
                        ["node_id"] = n.Id.Value,
                        ["operator"] = n.Operator,
                        ["region"] = n.Region,
                    }),
                ]),
            },
            $"this device knows your custodians now; their fingerprint is {fingerprint}\n"
        );
    }
}
