namespace Custodian.Cli.Commands.Enrolment;

/// <summary><c>custody start-over</c>.</summary>
internal static class FreshStartCommand
{
    private const string Details = """
        Use this if you forgot the secret and have no owner key, but still have the private key. Nobody can set a new secret for the copy
        that your custodians keep. So this command enrols the private key again, beside the old copy, under a new secret. You can do this
        nine times. If you have a vault, first try custody change-secret --forgotten --key FILE: the vault may keep the owner key.

        Name your present key, which is the new one if you have replaced it. If your vault does not open with the file, custody
        refuses. If the vault cannot be asked, it only warns, because a fresh start destroys nothing.

        From then on, all commands on this device use the new copy. On another device, begin with
        custody recover FILE --started-over 1, or the number that is shown.
        If you find the old secret or its owner key, run custody delete --started-over 0. Until then, a thief has twice as many guesses.
        """;

    private static readonly InterruptionHint Interrupted = new(
        "the key is not enrolled again yet; run the same command again",
        "the key may be enrolled again already: run custody status --started-over 1 to see, or with the number of this time"
    );

    internal static Command Build(CommandEnvironment environment)
    {
        KeyOptions key = new(isFirst: true);
        Option<string> ownerKey = EnrollCommand.OwnerKeyOption();
        DocumentedCommand command = new("start-over", "make a fresh start if the secret is forgotten and the owner key is gone", Details)
        {
            ownerKey,
        };
        key.AddTo(command);
        KeyCommandRunner.Attach(
            command,
            environment,
            key.Apply,
            takesSecret: true,
            Interrupted,
            async (call, cancellation) =>
            {
                call.RequireDistinctFiles([ownerKey], key.File);
                await call.AllowDepositAsync(cancellation);
                using PrivateFile? ownerKeyFile = call.ClaimForOwnerKey(ownerKey, overwrite: false);
                (int number, AccountDescription present) = await FindFreeNumberAsync(call, cancellation);
                using CustodianClient client = call.Client.ForRestart(number);
                using EnrollResult enrolled = await EnrollCommand.EnrolAsync(
                    call,
                    client,
                    (number, present),
                    key,
                    key.Beside(call.Parsed),
                    cancellation
                );
                call.Report(enrolled, NewRecordCause.Enrolment, ownerKeyFile, number);
                await EnrollCommand.OfferFilesAsync(call, enrolled, cancellation);
            },
            isFirst: true
        );
        return command;
    }

    /// <summary>
    /// Finds the lowest unused number under which the key can be enrolled again, and tells the person what is about to happen. It also
    /// returns the copy that this device uses.
    /// </summary>
    private static async Task<(int, AccountDescription)> FindFreeNumberAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        AccountDescription first = await call.Client.DescribeAsync(call.Progress, cancellation);
        if (first.Absence is RecordNotFoundException { Remains: [] })
        {
            throw new CommandFailedException(
                ExitCode.NoRecord,
                "no_record",
                "no key is enrolled for this account, so you need no fresh start",
                "run custody enroll to keep your key"
            );
        }

        IReadOnlyDictionary<int, AccountDescription> taken = await call.Client.DescribeRestartsAsync(cancellation);
        int free = Enumerable.Range(1, SetId.MaxFreshStarts).FirstOrDefault(number => !taken.ContainsKey(number));
        if (free > 0)
        {
            AccountDescription present = taken.GetValueOrDefault(call.State?.FreshStart ?? 0, first);
            Explain(call, present, taken.Values.Prepend(first).Count(copy => copy.Record is not null));
            return (free, present);
        }

        // An enrolment number also looks taken if too few nodes answer for it. That failure is then reported instead of "no number is
        // free".
        throw taken.Values.FirstOrDefault(account => account.Record is null)?.Absence
            ?? (Exception)
                new CommandFailedException(
                    ExitCode.Conflict,
                    "no_place_left",
                    "you have made nine fresh starts, or somebody who can log in as you has",
                    $"ask the custodians' operators to remove one: custodian account destroy --set {call.Set.Id}.again-1"
                );
    }

    /// <summary>
    /// Tells the person how many copies of the key the custodians keep. Warns that no further copy is needed if this device has the owner
    /// key.
    /// </summary>
    private static void Explain(KeyCommandContext call, AccountDescription present, int copies)
    {
        if (call.State?.HasOwnerKeyOf(present.Attempts) == true)
        {
            call.Reporter.Warn(
                "you need no other copy: this device can give the present one a new secret",
                $"stop here, and run {StoredOwnerKey.ChangeCommand(call.State.IsLoggedIn)}"
            );
        }

        call.Reporter.Step(FreshStartHint.Plan(copies));
    }
}
