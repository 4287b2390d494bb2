using System.Globalization;
using System.Security.Cryptography;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary>
/// One item that the user is about to share with a contact, and the terms. Nothing is shared before the user has read and confirmed it.
/// </summary>
/// <param name="Item">The item that the contact will be able to read.</param>
/// <param name="End">The time from which the contact can no longer read it.</param>
/// <param name="Terms">Purpose, who is responsible, and the contact's own words, if they asked.</param>
internal sealed record Proposal(VaultItem Item, VaultContact Reader, DateTimeOffset End, VaultConsent Terms)
{
    /// <summary>128 bits. A contact chooses words in the text, and could give two texts the same short code.</summary>
    private const int CodeLength = 32;

    /// <summary>The consent in full, as the user reads it and both sides keep it.</summary>
    internal string Text
    {
        get
        {
            string reader = Wording.Line(Reader.Name);
            string kept = Terms.KeptUntil is { } end ? $"until {VaultWording.LastDay(end)}" : "not said how long";
            string place = Terms.Place is { } where ? $", in {Wording.Line(where)}" : "";
            string words =
                Terms.Text.Length == 0 || Terms.Text == Terms.Purpose ? "" : $"\n{reader} writes:\n{VaultWording.Quote(Terms.Text)}";
            return string.Create(
                CultureInfo.InvariantCulture,
                $"""
                {reader} will be able to read this:

                  what         {Wording.Line(Item.Card.Name)} ({VaultWording.Size(Item.Size)}, version {Item.Version})
                  what for     {Wording.Line(Terms.Purpose)}
                  until        {VaultWording.LastDay(End)}
                  responsible  {Wording.Line(Terms.Controller)}
                  kept         {kept}{place}
                {words}
                You can end this at any time with custody vault withdraw. {reader} keeps what they have read by then.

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
