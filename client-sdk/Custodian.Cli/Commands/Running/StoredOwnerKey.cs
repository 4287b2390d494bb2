using System.CommandLine.Parsing;
using Custodian.Cli.State.Keys;

namespace Custodian.Cli.Commands.Running;

/// <summary>
/// The option <c>--forgotten</c>. With it, a command uses the owner key that custody keeps on this device, and not the secret. Somebody who
/// finds the device unlocked could do the same, so no command does it without the option.
/// </summary>
internal static class StoredOwnerKey
{
    /// <summary>The option.</summary>
    internal static Option<bool> NewOption() =>
        new("--forgotten")
        {
            Description = "the secret is forgotten or locked: use the owner key that custody keeps on this device since custody enroll",
        };

    /// <summary>The command that sets a new secret on this device without the old one.</summary>
    internal static string ChangeCommand(bool isLoggedIn) =>
        $"custody change-secret --forgotten --key FILE{(isLoggedIn ? "" : " --tokens PATTERN")}";

    /// <summary>The same for the key that a failed command was about; null if its owner key is not on this device.</summary>
    /// <param name="attempts">See <see cref="CommandState.HasOwnerKeyOf"/>.</param>
    internal static string? ChangeCommand(CommandState? state, ImmutableArray<RecordAttempts> attempts) =>
        state?.HasOwnerKeyOf(attempts) == true ? $"custody change-secret --forgotten --key private.pem{state.Options}" : null;

    /// <summary>Refuses the option beside another that says the same, or that forbids its question.</summary>
    internal static void RefuseBeside(CommandResult result, Option<bool> forgotten, Option other)
    {
        if (result.GetValue(forgotten) && result.GetResult(other) is { Implicit: false })
        {
            result.AddError($"{forgotten.Name} and {other.Name} do not go together");
        }
    }

    /// <summary>Finds what the custodians hold now, and the present record's owner key if it is here. The caller disposes it.</summary>
    /// <exception cref="CommandFailedException">Nobody can be asked.</exception>
    /// <exception cref="CustodyException">The custodians do not say what they hold, or hold nothing.</exception>
    internal static async Task<(SecretBytes? OwnerKey, AccountDescription Held)> FindAsync(
        KeyCommandContext call,
        CancellationToken cancellation
    )
    {
        if (call.Secrets.IsStandardInput || !call.Reporter.IsForPerson)
        {
            throw CommandFailedException.Usage("--forgotten asks at a terminal", "scripts name the owner key's file with --owner-key FILE");
        }

        CommandState state = call.State
            ?? throw CommandFailedException.Usage(
                "--forgotten does not go together with --set",
                "run custody setup, then this command again without --set; or name the owner key's file with --owner-key FILE"
            );
        AccountDescription held = await call.Client.DescribeAsync(call.Progress, cancellation);
        RecordSummary present = held.Record ?? throw held.Absence!;
        return (SavedAccount.OwnerKey(state.Folder, present.Id), held);
    }
}
