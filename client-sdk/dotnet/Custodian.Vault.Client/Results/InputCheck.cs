using System.Text.Json;

namespace Custodian.Vault;

/// <summary>
/// Checks the app's texts against the formats before anything is signed. If one of them broke the format, no device could open the account
/// again.
/// </summary>
internal static class InputCheck
{
    /// <exception cref="ArgumentException">A text is empty or too long.</exception>
    internal static void Check(VaultCard card)
    {
        ArgumentNullException.ThrowIfNull(card);
        Check(nameof(card), new Card(card.Name, card.Type, card.File, 0, 0).Write, Card.Read);
    }

    /// <exception cref="ArgumentException">A text is empty or too long, or a time is before 1970.</exception>
    internal static void Check(VaultConsent consent)
    {
        ArgumentNullException.ThrowIfNull(consent);
        Check(nameof(consent), consent.At(0).WriteFields, Consent.ReadFields);
    }

    /// <exception cref="ArgumentException">The name is empty or too long.</exception>
    internal static void Check(Contact contact) => Check("name", contact.Write, Contact.Read);

    private static void Check<T>(string parameter, Action<Utf8JsonWriter> write, Func<JsonFields, T> read)
    {
        try
        {
            JsonFields.Read(JsonText.Write(write), parameter, read);
        }
        catch (VaultFormatException wrong)
        {
            throw new ArgumentException(wrong.Message, parameter, wrong);
        }
    }
}
