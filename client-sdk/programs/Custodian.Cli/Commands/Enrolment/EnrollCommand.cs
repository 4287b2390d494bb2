using System.CommandLine.Parsing;
using Custodian.Cli.Commands.Notices;
using Custodian.Cli.Kit;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary><c>custody enroll</c>.</summary>
internal static class EnrollCommand
{
    private const string Details = """
        With --new-key, custody makes the key; at a terminal, custody enroll alone offers that. It replaces no file. It refuses if your
        custodians keep a key already, or if you have a vault. The key opens your vault too: custody vault put needs no further setup.

        The key is encrypted on this device, and what opens it is split over the custodians under your secret. The secret is asked twice. Choose
        one that you will know without this device: five or more random words are good, a birthday is not. The file itself is left as it is.

        The owner key is a small file that proves that the key is yours. When the secret is forgotten, a device that has the private key and
        this file can set a new secret, or delete what the custodians keep. It cannot open the key. After custody setup, this device keeps it
        for you: see --forgotten of custody change-secret. Keep a copy where the private key is, not where the secret is.
        """;

    private static readonly InterruptionHint Interrupted = new(
        "the key is not kept yet; run the same command again",
        "the key may be enrolled already: run custody status to see"
    );

    internal static Command Build(CommandEnvironment environment)
    {
        KeyOptions key = new(isFirst: true);
        Option<string> ownerKey = OwnerKeyOption();
        Option<bool> replacePending = new("--replace-pending")
        {
            Description =
                "give up an earlier enrolment that was interrupted before it took effect; its secret then recovers nothing. Do not use "
                + "this while another device may still be enrolling: both can fail, and then only the operators can unlock the account",
        };
        Option<string> newKey = new(FirstKey.OptionName) { Description = "make a new key, and write it there", HelpName = "FILE" };
        DocumentedCommand command = new("enroll", "keep a private key with the custodians, under a secret of yours", Details)
        {
            newKey,
            ownerKey,
            replacePending,
        };
        key.AddTo(command, mayLackKey: result => result.GetResult(newKey) is not null || CanBeAsked(result, environment));
        command.RefuseIf(
            result => result.GetResult(newKey) is not null && FileArgument.IsNamed(result, key.File),
            $"name one file: either FILE with a key that you have, or {FirstKey.OptionName} FILE"
        );
        KeyCommandRunner.Attach(
            command,
            environment,
            key.Apply,
            takesSecret: true,
            Interrupted,
            work: async (call, cancellation) =>
            {
                call.RequireDistinctFiles([newKey, ownerKey], key.File);
                await call.AllowDepositAsync(cancellation);
                using PrivateFile? ownerKeyFile = call.ClaimForOwnerKey(ownerKey, overwrite: false);
                EnrollOptions how = key.Beside(call.Parsed) with { ReplacePending = call.Parsed.GetValue(replacePending) };
                using EnrollResult enrolled = call.Parsed.GetValue(key.File) is null
                    ? await EnrolNewKeyAsync(call, call.Parsed.GetValue(newKey), how, cancellation)
                    : await EnrolAsync(call, call.Client, freshStart: null, key, how, cancellation);
                call.Report(enrolled, NewRecordCause.Enrolment, ownerKeyFile);
                await OfferFilesAsync(call, enrolled, cancellation);
                await NoticeSuggestion.OfferAsync(call, cancellation);
            },
            isFirst: true
        );
        return command;
    }

    internal static Option<string> OwnerKeyOption() =>
        new("--owner-key")
        {
            Description = "write the owner key there: a file that can set a new secret when this one is forgotten",
            HelpName = "FILE",
        };

    /// <summary>Reads the key, asks for a secret, and enrols the key. Later commands on this device use this key by default.</summary>
    /// <param name="freshStart">For a fresh start: the new copy's number, and the copy in use. Null for the first key.</param>
    internal static async Task<EnrollResult> EnrolAsync(
        KeyCommandContext call,
        CustodianClient client,
        (int Number, AccountDescription Beside)? freshStart,
        KeyOptions options,
        EnrollOptions how,
        CancellationToken cancellation
    )
    {
        using SecretBytes key = await options.ReadKeyAsync(call, cancellation);
        await call.RequireLoginAsync(cancellation);
        if (IsPersonThere(call))
        {
            await RefuseSecondAsync(call, client, cancellation);
        }

        await call.ObjectAsync(await VaultGuard.OfEnrolmentAsync(call, key, freshStart?.Beside, cancellation), cancellation);
        EnrollResult enrolled = await KeepAsync(call, client, freshStart?.Number, key, how, cancellation);
        RememberFile(call, call.Parsed.GetRequiredValue(options.File));
        return enrolled;
    }

    /// <summary>
    /// Generates a key and enrols it. The key file is written last, so a failure or a crash leaves no file with a key that the custodians
    /// lack.
    /// </summary>
    /// <param name="path">Where to write the new key; null to ask the person.</param>
    private static async Task<EnrollResult> EnrolNewKeyAsync(
        KeyCommandContext call,
        string? path,
        EnrollOptions how,
        CancellationToken cancellation
    )
    {
        await call.RequireLoginAsync(cancellation);
        await RefuseSecondAsync(call, call.Client, cancellation);
        SheetWarnings.BeforeNewBeginning(call.Reporter, await BackgroundSheetQuery.AskAsync(call, cancellation));
        if (!VaultGuard.IsWaived(call))
        {
            await FirstKey.RefuseVaultAsync(call, cancellation);
        }

        using PrivateFile file = FirstKey.Claim(path ?? await FirstKey.AskAsync(call, cancellation));
        using SecretBytes key = NewKey.Make();
        await call.ObjectAsync(await VaultGuard.OfEnrolmentAsync(call, key, beside: null, cancellation), cancellation);
        EnrollResult enrolled = await KeepAsync(call, call.Client, freshStart: null, key, how, cancellation);
        try
        {
            FirstKey.Write(call, file, key);
        }
        catch
        {
            enrolled.Dispose();
            throw;
        }

        call.Reporter.Step($"your new key is in {file.FullPath}; leave it there");
        RememberFile(call, file.FullPath);
        return enrolled;
    }

    internal static void RememberFile(KeyCommandContext call, string path)
    {
        if (path != KeyOptions.StandardInput)
        {
            call.RememberFile(path);
        }
    }

    /// <summary>Whether the command can ask at a terminal to generate a key, if the command line names no key file.</summary>
    private static bool CanBeAsked(CommandResult parsed, CommandEnvironment environment) =>
        Terminal.IsThere(environment.TerminalPath)
        && parsed.GetResult(Caller.SecretStdinName) is not OptionResult { Implicit: false }
        && !OutputOptions.IsJson(parsed);

    private static async Task<EnrollResult> KeepAsync(
        KeyCommandContext call,
        CustodianClient client,
        int? freshStart,
        SecretBytes key,
        EnrollOptions how,
        CancellationToken cancellation
    )
    {
        call.Progress.Pause();
        if (IsPersonThere(call) && call.State is { IsLoggedIn: true, User: { } user, Account: { } account })
        {
            await SpareLoginQuestion.AskAsync(call.Environment, call.Reporter, user, call.Login!.Issuer, account, cancellation);
        }

        using SecretText secret = await call.Secrets.AskNewAsync("new secret", cancellation);
        call.State?.Keeper.NextKey = key;
        EnrollResult enrolled = await key.WithBytes(bytes => client.EnrollAsync(bytes, secret.Span, how, call.Progress, cancellation));
        call.State?.KeepFreshStart(call.Reporter, freshStart);
        call.Remember(enrolled.Record.Id, key);
        // With --set, the device does not go over to a fresh start.
        if (call.State is not null || (freshStart is null && call.IsKeyInUse))
        {
            call.Roots.NoteKey(enrolled.Record.Id, key, call.Keyrings);
        }

        return enrolled;
    }

    /// <summary>Stops the command if the custodians already keep a key, before the person has to think of a secret.</summary>
    private static async Task RefuseSecondAsync(KeyCommandContext call, CustodianClient client, CancellationToken cancellation)
    {
        AccountDescription held = await client.DescribeAsync(call.Progress, cancellation);

        // Only the record that a threshold of custodians show is considered, because a single custodian could invent any other record.
        if (held.AtNodes.Values.Any(records => records.Any(r => r.Record.Id == held.Record?.Id && r.State == RecordState.Active)))
        {
            throw Failures.AlreadyEnrolled(NodeReport.Lines(held.Nodes));
        }
    }

    /// <summary>
    /// Offers to write the recovery kit and the reminder. The key is already enrolled, so Ctrl-C only declines the offer, and the command
    /// still succeeds.
    /// </summary>
    internal static async Task OfferFilesAsync(KeyCommandContext call, EnrollResult enrolled, CancellationToken cancellation)
    {
        // The owner key is zeroed before the question. The person may take minutes to answer, and a core dump in that time would contain
        // the key.
        enrolled.Dispose();
        call.Progress.Pause();
        if (call.State is not null && IsPersonThere(call) && SavedSetup.Find(call.Environment) is { } setup)
        {
            KitAndReminderFiles files = new(call.Environment, call.Reporter, setup);
            try
            {
                await new KitAndReminderQuestion(call.Environment, call.Reporter, files).AskAsync(cancellation);
            }
            catch (OperationCanceledException) { }
        }
    }

    private static bool IsPersonThere(KeyCommandContext call) => call.Reporter.IsForPerson && !call.Secrets.IsStandardInput;
}
