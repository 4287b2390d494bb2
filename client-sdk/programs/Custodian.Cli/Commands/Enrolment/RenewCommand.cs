using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary><c>custody renew</c>.</summary>
internal static class RenewCommand
{
    private const string Details = """
        A custodian that was reinstalled, or joined later, has no part of your key. The more of them lack it, the fewer others may fail. This
        stores the key at all of them again. Key, label and secret stay as they are. More than 10 attempts become 10.

        It makes a new owner key: have it written with --new-owner-key.
        """;

    private static readonly InterruptionHint Interrupted = new(
        "nothing was changed; run the same command again",
        "your secret still gives the key back; run the same command again"
    );

    internal static Command Build(CommandEnvironment environment)
    {
        Option<string> newOwnerKey = new("--new-owner-key") { Description = "write the new owner key there, mode 0600", HelpName = "FILE" };
        Option<bool> force = new("--force") { Description = "replace the --new-owner-key file if it is there" };
        Option<bool> allowMissing = new("--allow-missing")
        {
            Description = "accept that some custodians do not store the key, if at least one more stores it than a recovery needs",
        };
        DocumentedCommand command = new("renew", "store the key again at custodians that lost it, under the same secret", Details)
        {
            newOwnerKey,
            force,
            allowMissing,
        };
        KeyCommandRunner.Attach(
            command,
            environment,
            (parsed, options) => options.AllowPartialEnrolment = parsed.GetValue(allowMissing),
            takesSecret: true,
            Interrupted,
            async (call, cancellation) =>
            {
                call.RequireDistinctFiles([newOwnerKey]);
                await call.AllowDepositAsync(cancellation);
                using PrivateFile? newOwner = call.ClaimForOwnerKey(newOwnerKey, call.Parsed.GetValue(force));
                using EnrollResult renewed = await RenewAsync(call, cancellation);
                call.Report(renewed, NewRecordCause.Renewal, newOwner);
            }
        );
        return command;
    }

    private static async Task<EnrollResult> RenewAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        await call.RequireLoginAsync(cancellation);
        using SecretText secret = await call.Secrets.AskAsync("secret", cancellation);
        using RecoverResult recovered = await call.Client.RecoverAsync(secret.Span, call.Progress, cancellation);
        await SettlementWait.AwaitAllAndWarnAsync(call, recovered, ForeignAttempts.Advice, cancellation);
        SeveralKeys.Refuse(recovered, named: null);
        if (recovered is { IsOlderRecord: true, NewerRecordError: null })
        {
            throw new CommandFailedException(
                ExitCode.Conflict,
                "older_secret",
                "nothing was changed: this is the old secret, and a change to a new one was interrupted",
                "run custody renew with the new secret, or custody change-secret with this one"
            );
        }

        return await OwnerKeyInVault.ReplaceAsync(
            call,
            recovered.PrivateKey,
            _ => call.Client.RenewAsync(recovered, secret.Span, call.Progress, cancellation),
            cancellation
        );
    }
}
