using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands;

/// <summary><c>custody check</c>.</summary>
internal static class CheckCommand
{
    private const string Details = """
        Tests your secret as custody recover does, but writes no key. The right secret gives all attempts back. A wrong one costs an
        attempt. If a change of the secret was interrupted, this command finishes it, as soon as all custodians answer.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        DocumentedCommand command = new("check", "see whether you still know the secret, without writing the key", Details);
        ClientCommand.Attach(command, environment, adjust: null, takesSecret: true, interrupted: null, RunAsync);
        return command;
    }

    private static async Task RunAsync(ClientCall call, CancellationToken cancellation)
    {
        DateTimeOffset begun = call.CommandEnvironment.Time.GetUtcNow();
        await call.RequireLoginAsync(cancellation);
        using SecretText secret = await call.Secrets.AskAsync("secret", cancellation);
        CheckResult check = await call.Client.CheckAsync(secret.Span, call.Progress, cancellation);
        ForeignAttempts.Warn(call.Reporter, check.ForeignAttempts, check.Record.Threshold);
        RecoveryReport.WarnOfOtherRecords(
            call.Reporter,
            check.IsOlderRecord,
            check.HasNewerKey,
            check.HasUnreadableRecord,
            check.NewerRecordError
        );
        RecoveryReport.WarnOfFormerRecord(call.Reporter, check.HasFormerRecord);
        if (!check.OtherKeys.IsEmpty)
        {
            call.Reporter.Warn(SeveralKeys.Cause(1 + check.OtherKeys.Length), SeveralKeys.Writing);
        }
        else
        {
            FormerKey.WarnOfVaultFile(call, check.PrivateKeySha256.Span);
        }

        RecoveryReport.Settled(call.Reporter, check.Settlement, check.Record.Threshold);
        RecoveryReport.WarnOfMissing(call.Reporter, call.Set, check.MissingAt, check.IsOlderRecord, check.Settlement.IsHeld);
        JsonObject members = RecoveryReport.ToJson(check.Record, check.ForeignAttempts, check.IsOlderRecord, check.Settlement);
        members["missing_at"] = RecordReport.Names(check.MissingAt);
        call.Reporter.Result(members, $"the secret is right; {Wording.Count(check.Record.MaxAttempts, "attempt")} left\n");
        await HistoryNews.TellAsync(call, begun, cancellation);
    }
}
