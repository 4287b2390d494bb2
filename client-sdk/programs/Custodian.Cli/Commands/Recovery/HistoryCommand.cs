using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Recovery;

/// <summary><c>custody history</c>.</summary>
internal static class HistoryCommand
{
    private const string Details = """
        Each custodian keeps a log that it cannot change unnoticed. This reads what the logs say of your key, and checks it. Needs no secret,
        and costs no attempt. The last two seconds are not in it yet.
        """;

    private const string VerifyDetails = """
        Reads a file that 'custody history --save' wrote. Needs no login and no connection. It proves that the custodians signed these entries,
        and that each one says there are no others. It does not prove that a custodian wrote down everything that it did. Give --issuer and
        --subject, or it may be the history of somebody else.

        It ignores custodians that have no keys in the file of --keys. The exit status is 0 only if the whole history is proven.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        DocumentedCommand command = new("history", "everything that happened to your key", Details);
        Option<string> save = new("--save")
        {
            Description = "also write the custodians' signed answers to a file, as evidence for others",
            HelpName = "FILE",
        };
        Option<bool> force = new("--force") { Description = "replace the --save file if it is there" };
        Option<string> keys = KeysOption("; by default those of custody setup, or log-keys.json beside the --set file");
        command.Add(save);
        command.Add(force);
        command.Add(keys);
        KeyCommandRunner.Attach(
            command,
            environment,
            (parsed, options) =>
                options.LogKeys = LogKeyFiles.OfNodes(environment, parsed.GetValue(keys), parsed.GetValue<string?>("--set")),
            takesSecret: false,
            interrupted: null,
            (call, cancellation) =>
            {
                call.RequireDistinctFiles([save], keys);
                return RunAsync(call, call.Parsed.GetValue(save), call.Parsed.GetValue(force), cancellation);
            }
        );
        command.Add(BuildVerify(environment));
        return command;
    }

    private static DocumentedCommand BuildVerify(CommandEnvironment environment)
    {
        DocumentedCommand command = new("verify", "check a saved history, without any connection", VerifyDetails);
        Argument<string> file = FileArgument.Argument<string>("FILE", "the saved history");
        Option<string> keys = KeysOption(", from a source that both sides trust");
        keys.Required = true;
        Option<string?> issuer = new("--issuer") { Description = "whose history it should be: the 'iss' that the account began with" };
        Option<string?> subject = new("--subject") { Description = "the user's subject at that issuer" };
        command.Add(file);
        command.Add(keys);
        command.Add(issuer);
        command.Add(subject);
        command.RefuseIf(
            result => result.GetValue(issuer) is null != result.GetValue(subject) is null,
            "--issuer and --subject go together"
        );
        CommandBody.Attach(command, environment, (parsed, reporter, _) =>
        {
            HistoryEvidence evidence = LogKeyFiles.Read(parsed.GetRequiredValue(file), path =>
                HistoryEvidence.Parse(SharedFile.ReadText(path, ReadLimit.History))
            );
            bool isNamed = parsed.GetValue(subject) is not null;
            if (isNamed && evidence.Account != AccountId.Derive(evidence.Set, parsed.GetValue(issuer)!, parsed.GetValue(subject)!))
            {
                throw new CommandFailedException(ExitCode.Failed, "evidence", "this is the history of another user, or of another set");
            }

            AccountHistory history = evidence.Read(LogKeyFiles.Read(parsed.GetRequiredValue(keys), CustodianLogKeys.Load));
            bool isWhole = !history.SignedBy.IsEmpty && history.Nodes.Values.All(outcome => outcome.Condition == NodeCondition.Answered);
            if (isWhole || !reporter.Json)
            {
                reporter.Result(HistoryReport.ToJson(history), HistoryReport.Text(history) + HistoryReport.Proven(history, isNamed));
            }

            return isWhole
                ? Task.CompletedTask
                : throw new CommandFailedException(
                    ExitCode.Failed,
                    "evidence",
                    "the custodians are not proven to have signed all of this history"
                )
                {
                    Nodes = [.. NodeReport.Lines(history.Nodes)],
                };
        });
        return command;
    }

    private static Option<string> KeysOption(string which) =>
        new("--keys") { Description = $"the public keys of the custodians' logs{which}", HelpName = "FILE" };

    private static async Task RunAsync(KeyCommandContext call, string? save, bool overwrite, CancellationToken cancellation)
    {
        using PrivateFile? file = save is null ? null : PrivateFile.Claim(save, overwrite);
        AccountHistory history = await call.Client.HistoryAsync(call.Progress, cancellation);
        if (history.Nodes.Values.All(outcome => outcome.Condition != NodeCondition.Answered))
        {
            throw new CommandFailedException(ExitCode.TooFewNodes, "too_few_nodes", "no custodian showed its log")
            {
                Nodes = [.. NodeReport.Lines(history.Nodes)],
            };
        }

        if (file?.Commit(Encoding.UTF8.GetBytes(history.Evidence.ToJson())) is { } unsynced)
        {
            call.Reporter.Warn(unsynced);
        }

        LogComparison.Run(call, history.Evidence);
        bool hasEnrolled =
            call.State is { } state && history.Evidence.Account is { } account && new SavedAccount(state.Folder, account).HasOwnerKey;
        bool isNewDevice = !hasEnrolled && history.Events.All(e => e.IsFromThisDevice != true);
        call.Reporter.Result(
            HistoryReport.ToJson(history, isNewDevice),
            HistoryReport.Text(history, isNewDevice) + HistoryReport.Unsigned(history)
        );
        RecentEventsNotice.Remember(call, history);
    }
}
