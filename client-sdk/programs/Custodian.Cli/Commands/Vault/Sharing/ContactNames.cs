using System.Security.Cryptography;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary>
/// How a person names a contact, and how the commands do. Two devices or a script can give two contacts one name, so each contact also has
/// an id.
/// </summary>
internal sealed class ContactNames(IReadOnlyList<VaultContact> contacts)
{
    private const int IdLength = 12;

    private readonly ILookup<string, VaultContact> _byName = contacts.ToLookup(
        contact => VaultCommandContext.Plain(contact.Name),
        StringComparer.OrdinalIgnoreCase
    );

    internal IReadOnlyList<VaultContact> All => contacts;

    /// <summary>Stands for the contact's account, on every device and under every name.</summary>
    internal static string IdOf(VaultContact contact) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{contact.Issuer}\n{contact.Subject}")))[..IdLength];

    /// <summary>Whether a person who types this may mean the contact.</summary>
    internal static bool IsMeant(VaultContact contact, string typed) =>
        VaultCommandContext.IsName(contact.Name, typed) || VaultCommandContext.IsName(IdOf(contact), typed);

    /// <summary>The contacts of this name.</summary>
    internal IEnumerable<VaultContact> Called(string name) => _byName[VaultCommandContext.Plain(name)];

    /// <summary>The contact's name for a screen. The id follows it if another contact has the name, or if nobody could type it.</summary>
    internal string Of(VaultContact contact)
    {
        string name = Wording.Line(contact.Name);
        return name == contact.Name.Trim() && !Called(name).Skip(1).Any() ? name : $"{name} ({IdOf(contact)})";
    }

    /// <summary>The same, with the contact's login where the name does not say who it is.</summary>
    internal string Describe(VaultContact contact) =>
        Of(contact) == contact.Name.Trim()
            ? Of(contact)
            : $"{Of(contact)}, who logs in as {Wording.Line(contact.Subject)} at {Wording.Line(contact.Issuer)}";

    /// <summary>The contact that a person means.</summary>
    /// <param name="typed">The name, in any letter case, or the id.</param>
    /// <exception cref="CommandFailedException">There is none, or there are several.</exception>
    internal VaultContact Find(string typed) =>
        contacts.Where(contact => IsMeant(contact, typed)).ToArray() switch
        {
            [var one] => one,
            [] => throw Unclear(
                $"{Wording.Line(typed)} is none of your contacts",
                "custody vault contact lists them, and custody vault contact add NAME INVITATION adds one"
            ),
            var several => throw Unclear(
                $"{several.Length} contacts are called {Wording.Line(typed)}",
                $"use the id in place of the name: {string.Join("; ", several.Select(Describe))}; custody vault contact rename ID NAME "
                    + "gives one another name"
            ),
        };

    private static CommandFailedException Unclear(string message, string hint) => new(ExitCode.NoRecord, "not_found", message, hint);
}
