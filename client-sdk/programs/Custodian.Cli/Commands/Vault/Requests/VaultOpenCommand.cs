using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Cli.Secrets;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary><c>custody vault open</c>.</summary>
internal static class VaultOpenCommand
{
    private const string Details = """
        Checks with the business's website that the request is its own. Then it proposes an item from your vault for each required question, and
        asks you for what is missing. It shows the whole consent, and shares nothing before you agree. At the end it prints a return code for
        the business's page. To see the code again, run the same command.

          custody vault open 'https://app.example/#request=…'
          custody vault open link.txt --text birthdate=1990-04-17 --file 3=passport.jpg --answer email=Work

        N is the number of a question, or its kind.

        A script's first call fails with the error consent_needed, and has domain, terms, questions and agree. Check them, and repeat the
        call with --agree. The result has domain, reference, code, return, shares and answered_before, so a call can be repeated after a
        failure. Other errors, with their exit status, are request_expired, domain_mismatch and domain_unreachable (1), answer_needed,
        link_damaged, other_vault and local_request (2), and other_key and unconfirmed_contact (8).
        """;

    private const string AgainName = "--again";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> link = FileArgument.Argument<string>("LINK", "the business's link in quotes, or a file with it");
        Option<bool> local = new("--allow-localhost") { Description = "for trials: take a request from a website on this computer" };
        AnswerOptions answers = new();
        DocumentedCommand command = new("open", "answer the request of a business", Details) { link };
        answers.AddTo(command);
        command.Add(new Option<bool>(AgainName) { Description = "answer although you have answered this request before" });
        command.Add(
            new Option<bool>(Objections.ConfirmContact)
            {
                Description = "answer although the business has another key, or is not confirmed",
            }
        );
        command.Add(ConsentQuestion.NewOption());
        command.Add(local);
        VaultCommandRunner.Attach(
            command,
            environment,
            new VaultAccess
            {
                AllowsLocalRequests = local,
                Sends = true,
                MayBegin = _ => true,
            },
            (call, cancellation) => RunAsync(call, call.Parsed.GetRequiredValue(link), answers, cancellation)
        );
        return command;
    }

    private static async Task RunAsync(VaultCommandContext call, string source, AnswerOptions answers, CancellationToken cancellation)
    {
        string link = File.Exists(source) ? SecretFile.Read(source, InvitationText.Decode) : source;
        bool isAsked = !call.Reporter.Json && call.Parsed.GetValue<string>(ConsentQuestion.OptionName) is null;
        using Terminal? terminal = isAsked ? Terminal.TryOpen(call.Environment.TerminalPath) : null;

        // This comes before the request is checked: the user needs the code also if the link has expired since.
        IReadOnlyList<GivenAnswer> earlier = call.Client.FindAnswers(link);
        if (earlier is [var last, ..] && !await WantsAgainAsync(call, terminal, last, cancellation))
        {
            AnswerReport.Write(call, last, isEarlier: true);
            return;
        }

        AnswerDraft sheet = new(await OpenAsync(call, link, earlier.Count, cancellation));
        await call.Caller.ObjectAsync(ObjectionTo(sheet.Request), cancellation);
        await answers.FillAsync(call, sheet, showsFacts: terminal is not null, cancellation);
        await AgreeAsync(call, terminal, sheet, cancellation);
        AnswerReport.Write(call, await AnswerAsync(call, sheet, cancellation), isEarlier: false);
    }

    /// <param name="known">The number of earlier answers that the user knows of.</param>
    private static async Task<OpenedRequest> OpenAsync(VaultCommandContext call, string link, int known, CancellationToken cancellation)
    {
        using IDisposable wait = call.Reporter.Wait("the business's website");
        OpenedRequest request = await call.Client.OpenRequestAsync(link, cancellation);
        return request.EarlierAnswers.Count == known
            ? request
            : throw new CommandFailedException(
                ExitCode.Conflict,
                "outdated",
                "nothing more is shared: another device has just answered this request",
                $"run the same command without {AgainName} to see that answer"
            );
    }

    private static async Task<bool> WantsAgainAsync(
        VaultCommandContext call,
        Terminal? terminal,
        GivenAnswer last,
        CancellationToken cancellation
    )
    {
        string question =
            $"you answered this request of {last.Domain} on {Wording.Time(last.Time)}\n"
            + "answer it a second time? type yes, or no to see your answer and its code: ";
        return call.Parsed.GetValue<bool>(AgainName)
            || (terminal is not null && Wording.IsYes(await terminal.AskAsync(question, cancellation)));
    }

    private static Objection[] ObjectionTo(OpenedRequest request) =>
        (request.Warnings & ~RequestWarnings.AnsweredBefore) == RequestWarnings.None ? []
        : request.Warnings.HasFlag(RequestWarnings.OtherKey) ? [Objections.OtherKeyOfBusiness.About(request.Domain)]
        : [Objections.UnconfirmedBusiness.About(request.Domain)];

    /// <exception cref="CommandFailedException">An answer is missing, or the user did not agree.</exception>
    private static async Task AgreeAsync(VaultCommandContext call, Terminal? terminal, AnswerDraft sheet, CancellationToken cancellation)
    {
        if (terminal is not null)
        {
            await new AnswerDialogue(call, terminal, sheet).RunAsync(cancellation);
        }

        if (sheet.Missing.Length > 0 || sheet.Answers.All(answer => answer is null))
        {
            string missing = string.Join(", ", sheet.Missing.Select(index => $"{index + 1} {sheet.Label(index)}"));
            throw new CommandFailedException(
                ExitCode.Usage,
                "answer_needed",
                missing.Length == 0
                    ? "nothing is shared: every question is left out"
                    : $"nothing is shared: {sheet.Request.Domain} needs {missing}",
                "add --answer N=NAME for an item in your vault, --text N=TEXT for a new fact, or --file N=FILE"
            )
            {
                Details = sheet.Details,
            };
        }

        if (terminal is null)
        {
            ConsentQuestion.RequireCode(
                call.Reporter,
                sheet.Text,
                sheet.Code,
                call.Parsed.GetValue<string>(ConsentQuestion.OptionName),
                sheet.Details
            );
        }
    }

    /// <summary>
    /// After a crash in between, the new items are in the vault and nothing is shared. The same command then proposes them.
    /// </summary>
    private static async Task<GivenAnswer> AnswerAsync(VaultCommandContext call, AnswerDraft sheet, CancellationToken cancellation)
    {
        List<VaultItem?> items = [];
        foreach ((RequestQuestion question, ChosenAnswer? answer) in sheet.Questions.Zip(sheet.Answers))
        {
            items.Add(answer is null ? null : await answer.KeepAsync(call, question.Kind, cancellation));
        }

        try
        {
            return await call.Client.AnswerRequestAsync(sheet.Request, items, sheet.Request.Warnings, cancellation);
        }
        catch (Exception lost) when (lost is OperationCanceledException or VaultException { MayHaveChanged: true })
        {
            CommandFailedException failure = Failures.Of(lost);
            string next = $"run the same command without {AgainName}: if your answer has arrived, it shows your return code";
            throw new CommandFailedException(failure.ExitCode, failure.Code, failure.Message, next);
        }
    }
}
