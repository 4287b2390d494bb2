using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary>Tells a person which invitation is still missing between them and a contact.</summary>
internal static class ContactAdvice
{
    internal const string Unconfirmed = "not confirmed since your keys were replaced";

    /// <summary>Refuses to send something to an unconfirmed contact.</summary>
    /// <exception cref="CommandFailedException">The command must not go on.</exception>
    internal static void RequireConfirmed(VaultCommandContext call, VaultContact contact)
    {
        if (call.Client.UnconfirmedContacts.Contains(contact))
        {
            call.Caller.Object(Doubt(call, contact));
        }
    }

    /// <summary>Objects to giving a contact the name that these others have.</summary>
    internal static IEnumerable<Objection> OfTakenName(VaultCommandContext call, IEnumerable<VaultContact> namesakes) =>
        from other in namesakes.Take(1)
        let row = call.Client.UnconfirmedContacts.Contains(other) ? Objections.NameTakenByUnconfirmed : Objections.NameTaken
        select row.About(Wording.Line(other.Name), ContactNames.IdOf(other));

    /// <summary>Warns a person who is about to believe an unconfirmed contact.</summary>
    internal static void WarnIfUnconfirmed(VaultCommandContext call, IEnumerable<VaultContact> contacts)
    {
        foreach (VaultContact contact in call.Client.UnconfirmedContacts.Intersect(contacts))
        {
            call.Reporter.Warn(Doubt(call, contact).Message, Objections.HowToConfirmContact);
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

    private static Objection Doubt(VaultCommandContext call, VaultContact contact) =>
        Objections.UnconfirmedContact.About(call.ReadContacts().Of(contact));
}
