using System.Text;
using Custodian.Server.Log;

namespace Custodian.Server.Notices;

/// <summary>Seals what names a person in <see cref="NoticeTables"/>, so that nobody can move it to another row. Opening gives null then.</summary>
internal static class NoticeSeal
{
    extension(ServerStore store)
    {
        internal byte[] SealAddress(byte[] account, string address) => store.Seal(Encoding.ASCII.GetBytes(address), OfAddress(account));

        internal string? OpenAddress(byte[] account, byte[] stored) =>
            store.Open(stored, OfAddress(account)) is { } plain && Encoding.ASCII.GetString(plain) is var text && AddressForm.IsValid(text)
                ? text
                : null;

        internal byte[] SealWebhook(string place, string name, byte[] body) => store.Seal(body, OfWebhook(place, name));

        internal byte[]? OpenWebhook(string place, string name, byte[] stored) => store.Open(stored, OfWebhook(place, name));
    }

    private static byte[] OfAddress(byte[] account) => new LengthPrefixed("custodian/store/1 address").Lp(account).ToArray();

    private static byte[] OfWebhook(string place, string name) =>
        new LengthPrefixed("custodian/store/1 webhook").Lp(place).Lp(name).ToArray();
}
