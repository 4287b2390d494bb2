using System.Globalization;
using System.Security.Cryptography;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary>
/// One item that the user is about to share with a contact, and the terms. Nothing is shared before the user has read and confirmed it.
/// </summary>
/// <param name="Item">The item that the contact will be able to read.</param>
/// <param name="End">The time from which the contact can no longer read it.</param>
/// <param name="Terms">Purpose, who is responsible, and the contact's own words, if they asked.</param>
internal sealed record GrantProposal(VaultItem Item, VaultContact Reader, DateTimeOffset End, VaultConsent Terms)
{
    /// <summary>128 bits. A contact chooses words in the text, and could give two texts the same short code.</summary>
    private const int CodeLength = 32;

    /// <summary>The item that the contact has asked for; null if they have not asked.</summary>
    internal string? Asked { get; init; }

    /// <summary>The contact's name on the screen.</summary>
    internal string ReaderName { get; init; } = Wording.Line(Reader.Name);

    /// <summary>
    /// The consent in full, as the user reads it and both sides keep it. The contact's own words come first: however long they are, the
    /// facts stay on the screen.
    /// </summary>
    internal string Text
    {
        get
        {
            string what = Wording.Line(Item.Card.Name);
            string file = VaultWording.OtherFileName(Item.Card) is { } name ? $"  file name    {name}\n" : "";
            string kept = Terms.KeptUntil is { } end ? $"until {VaultWording.LastDay(end)}" : "not said how long";
            string place = Terms.Place is { } where ? $", in {VaultWording.Words(where)}" : "";
            string words =
                Terms.Text.Length == 0 || Terms.Text == Terms.Purpose ? "" : $"{ReaderName} writes:\n{ForeignText.Quote(Terms.Text)}\n";
            string asked = Asked is null ? "" : $"  asked for    {VaultWording.Words(Asked)}\n";
            string check =
                Asked is null || VaultCommandContext.IsName(Asked, Item.Card.Name)
                    ? ""
                    : $"You answer with \"{what}\". Check that this is what {ReaderName} asked for.\n";
            return string.Create(
                CultureInfo.InvariantCulture,
                $"""
                {words}{ReaderName} will be able to read this:

                {asked}  what         {what} ({VaultWording.Size(Item.Size)}, version {Item.Version})
                {file}  what for     {VaultWording.Words(Terms.Purpose)}
                  until        {VaultWording.LastDay(End)}
                  responsible  {VaultWording.Words(Terms.Controller)}
                  kept         {kept}{place}

                {check}You can end this at any time with custody vault withdraw. {ReaderName} keeps what they have read by then.

                """
            );
        }
    }

    /// <summary>Stands for this text and no other, for people without a terminal: they repeat it to agree.</summary>
    internal string Code =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Item.Id} {Reader.Issuer} {Reader.Subject} {Text}")))[
            ..CodeLength
        ];

    /// <summary>The consent to sign.</summary>
    internal VaultConsent Consent => Terms with { Text = Text, Withdraw = "custody vault withdraw" };
}
