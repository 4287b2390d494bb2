using System.CommandLine.Parsing;
using Custodian.Cli.State.Keys;

namespace Custodian.Cli.Commands.Running;

/// <summary>
/// The option <c>--forgotten</c>. With it, a command uses the owner key that custody keeps on this device, and not the secret. Somebody who
/// finds the device unlocked could do the same, so no command does it without the option.
/// </summary>
internal static class StoredOwnerKey
{
    /// <summary>Makes the option <c>--forgotten</c>.</summary>
    internal static Option<bool> NewOption() =>
        new("--forgotten")
        {
            Description = "the secret is forgotten or locked: use the owner key that custody keeps on this device since custody enroll",
        };

    /// <summary>The command that sets a new secret on this device without the old one.</summary>
    internal static string ChangeCommand(bool isLoggedIn) =>
        $"custody change-secret --forgotten --key FILE{(isLoggedIn ? "" : " --tokens PATTERN")}";

    /// <summary>
    /// The command line that sets a new secret for the key of a failed command; null if this device lacks that key's owner key.
    /// </summary>
    /// <param name="attempts">See <see cref="CommandState.HasOwnerKeyOf"/>.</param>
    internal static string? ChangeCommand(CommandState? state, ImmutableArray<RecordAttempts> attempts) =>
        state?.HasOwnerKeyOf(attempts) == true ? $"custody change-secret --forgotten --key private.pem{state.Options}" : null;

    /// <summary>
    /// Refuses <c>--forgotten</c> together with a conflicting option: <c>--owner-key</c> names another owner key, and <c>--yes</c> would
    /// skip the confirmation.
    /// </summary>
    internal static void RefuseBeside(CommandResult result, Option<bool> forgotten, Option other)
    {
        if (result.GetValue(forgotten) && result.GetResult(other) is { Implicit: false })
        {
            result.AddError($"{forgotten.Name} and {other.Name} do not go together");
        }
    }

    /// <summary>
    /// Asks the custodians for the present record, and finds its owner key on this device. The caller disposes the owner key, which is null
    /// if the device lacks it.
    /// </summary>
    /// <exception cref="CommandFailedException">No person is at the terminal, or the command has <c>--set</c>.</exception>
    /// <exception cref="CustodyException">The custodians do not say what they hold, or hold nothing.</exception>
    internal static async Task<(SecretBytes? OwnerKey, AccountDescription Held)> FindAsync(
        KeyCommandContext call,
        CancellationToken cancellation
    )
    {
        CommandState state = RequireAllowed(call);
        AccountDescription held = await call.Client.DescribeAsync(call.Progress, cancellation);
        RecordSummary present = held.Record ?? throw held.Absence!;
        return (state.OwnerKeyOf(present.Id), held);
    }

    /// <exception cref="CommandFailedException">No person is at the terminal, or the command has <c>--set</c>.</exception>
    internal static CommandState RequireAllowed(KeyCommandContext call)
    {
        if (call.Secrets.IsStandardInput || !call.Reporter.IsForPerson)
        {
            throw CommandFailedException.Usage("--forgotten asks at a terminal", "scripts name the owner key's file with --owner-key FILE");
        }

        return call.State
            ?? throw CommandFailedException.Usage(
                "--forgotten does not go together with --set",
                "run custody setup, then this command again without --set; or name the owner key's file with --owner-key FILE"
            );
    }
}
