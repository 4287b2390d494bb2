using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary>Tells a person which invitation is still missing between them and a contact.</summary>
internal static class ContactAdvice
{
    internal const string Unconfirmed = "not confirmed since your keys were replaced";

    internal const string HowToConfirm =
        "get the invitation from your contact again, in person or in a message that you trust, and run custody vault contact add NAME "
        + "INVITATION; if you do not know the contact, run custody vault contact remove NAME";

    /// <summary>Stops a person who is about to send something to an unconfirmed contact, and warns a script.</summary>
    /// <exception cref="CommandFailedException">The command must not go on.</exception>
    internal static void RequireConfirmed(VaultCommandContext call, VaultContact contact)
    {
        if (call.Client.UnconfirmedContacts.Contains(contact))
        {
            call.Caller.Object("unconfirmed_contact", Doubt(call, contact), HowToConfirm);
        }
    }

    /// <summary>Warns a person who is about to believe an unconfirmed contact.</summary>
    internal static void WarnIfUnconfirmed(VaultCommandContext call, IEnumerable<VaultContact> contacts)
    {
        foreach (VaultContact contact in call.Client.UnconfirmedContacts.Intersect(contacts))
        {
            call.Reporter.Warn(Doubt(call, contact), HowToConfirm);
        }
    }

    /// <summary>Lists what contacts share with the user, and warns of each contact whose share the user's keys do not open.</summary>
    internal static async Task<IReadOnlyList<SharedItem>> ReadSharedAsync(VaultCommandContext call, CancellationToken cancellation)
    {
        ReceivedShares received = await call.Client.ReceivedSharesAsync(cancellation);
        foreach (VaultContact owner in received.UnreadableFrom)
        {
            call.Reporter.Warn(
                $"{call.ReadContacts().Of(owner)} shares something with you that is damaged, or for a key that is not yours",
                "run custody vault hybrid-key --publish, or custody stolen after a theft; then have it withdrawn and shared again"
            );
        }

        return received.Items;
    }

    /// <summary>The user's invitation, unless the contact has shown that they have it.</summary>
    internal static string? InvitationToSend(VaultCommandContext call, VaultContact contact) =>
        call.Client.IsKnownTo(contact) ? null : call.Client.Invitation;

    /// <summary>The lines that follow a result which the contact may not see yet; empty if there is no invitation to send.</summary>
    internal static string Remind(string contact, string? invitation) =>
        invitation is null
            ? ""
            : $"{contact} sees nothing of yours without your invitation; if they do not have it yet, send it:\n{invitation}\n";

    private static string Doubt(VaultCommandContext call, VaultContact contact) =>
        $"{call.ReadContacts().Of(contact)} is {Unconfirmed}: a thief may have added or changed this contact";
}
