using System.Globalization;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary>A share is for one version. Tells the user when a contact can read only an old one, such as a password that was replaced.</summary>
internal static class OutdatedShares
{
    /// <summary>The shares of an item whose readers cannot read its newest version; the latest one for each reader.</summary>
    /// <param name="shares">The item's valid shares.</param>
    internal static IEnumerable<VaultShare> Among(IEnumerable<VaultShare> shares, VaultItem newest) =>
        shares
            .GroupBy(share => share.Reader)
            .Select(all => all.MaxBy(share => share.Version)!)
            .Where(share => share.Version < newest.Version);

    /// <summary>Warns of each contact who does not get the version that was just stored.</summary>
    internal static void Warn(VaultCommandContext call, VaultItem stored)
    {
        IEnumerable<VaultShare> shares =
            stored.Version == 1 ? [] : VaultWithdrawCommand.Open(call).Where(share => share.Attribute == stored.Id);
        foreach (VaultShare share in Among(shares, stored))
        {
            ContactNames contacts = call.ReadContacts();
            call.Reporter.Warn(
                $"{contacts.Of(share.Reader)} keeps version {share.Version} of {Wording.Line(stored.Card.Name)}, and cannot read the new one",
                Advice(call, contacts, share, stored)
            );
        }
    }

    /// <summary>The commands that share the newest version in place of this one. They have ids where a name would be ambiguous.</summary>
    internal static string Advice(VaultCommandContext call, ContactNames contacts, VaultShare share, VaultItem newest)
    {
        if (share.Question is { } question)
        {
            return $"to share the newest version, answer a new request of {question.Domain}";
        }

        string path = ItemNames.PathOf(newest);
        string item = IsTypable(path) && ItemNames.Match(call.List(), path).Length == 1 ? path : newest.Id.ToString();
        string name = share.Reader.Name;
        string reader = IsTypable(name) && contacts.Of(share.Reader) == name ? name : ContactNames.IdOf(share.Reader);
        string purpose = VaultWording.Words(share.Consent.Purpose).TrimStart('-');
        string day = share.Until.AddTicks(-1).ToLocalTime().ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        return $"to replace the share, run custody vault withdraw {Wording.Argument(item)} --from {Wording.Argument(reader)}, and then "
            + $"custody vault share {Wording.Argument(item)} --with {Wording.Argument(reader)} "
            + $"--for {Wording.Argument(purpose)} --until {day}";
    }

    private static bool IsTypable(string name) => !name.StartsWith('-') && Wording.Line(name) == name;
}
