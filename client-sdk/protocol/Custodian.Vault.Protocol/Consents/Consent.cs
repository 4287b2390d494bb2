using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>
/// The words that an owner agrees to. Field names follow ISO/IEC TS 27560 where it defines them. Owner and reader keep the consent; the
/// vault sees only ciphertext.
/// </summary>
/// <param name="Purpose">The purpose for which the reader will use the item.</param>
/// <param name="Controller">The name and address of the reader, who is responsible for this use.</param>
/// <param name="KeptUntil">The time until which the reader keeps the item, in Unix ms; null if not stated.</param>
/// <param name="Place">The place where the reader keeps the item; null if not stated.</param>
/// <param name="Withdraw">How the owner can withdraw.</param>
/// <param name="Language">The language of the words, as in BCP 47.</param>
/// <param name="Text">The whole text as the owner saw it.</param>
/// <param name="Time">The time when the owner agreed, in Unix ms. In an ask, the time of the proposal.</param>
internal sealed record Consent(
    string Purpose,
    string Controller,
    long? KeptUntil,
    string? Place,
    string Withdraw,
    string Language,
    string Text,
    long Time
)
{
    internal const int MaxLineLength = 2000;
    internal const int MaxTextLength = 100_000;
    internal const int SaltSize = 32;

    private const string WrappedType = "vault-consent+jwe";
    private const int MaxLanguageLength = 35;

    /// <summary>Writes the JSON of the consent. A grant contains its hash.</summary>
    /// <param name="salt">32 random bytes, so that the vault cannot guess the words from the hash.</param>
    internal byte[] Write(byte[] salt) =>
        JsonText.Write(json =>
        {
            WriteFields(json);
            json.WriteString("salt", Base64Text.Encode(salt));
        });

    /// <summary>Writes every field but the salt.</summary>
    internal void WriteFields(Utf8JsonWriter json)
    {
        WriteTerms(json);
        json.WriteNumber("time", Time);
    }

    /// <summary>Writes every field but the time and the salt.</summary>
    internal void WriteTerms(Utf8JsonWriter json)
    {
        json.WriteNumber("v", 1);
        json.WriteString("purpose", Purpose);
        json.WriteString("controller", Controller);
        if (KeptUntil is { } kept)
        {
            json.WriteNumber("kept_until", kept);
        }

        json.WriteOptional("place", Place);
        json.WriteString("withdraw", Withdraw);
        json.WriteString("language", Language);
        json.WriteString("text", Text);
    }

    /// <summary>Reads every field but the salt.</summary>
    internal static Consent ReadFields(JsonFields fields) => ReadTerms(fields) with { Time = fields.Time("time") };

    /// <summary>Reads every field but the time and the salt. The result has the time 0.</summary>
    internal static Consent ReadTerms(JsonFields fields)
    {
        fields.Version();
        return new Consent(
            fields.Text("purpose", MaxLineLength),
            fields.Text("controller", MaxLineLength),
            fields.OptionalNumber("kept_until", 0),
            fields.OptionalText("place", MaxLineLength),
            fields.Text("withdraw", MaxLineLength),
            fields.Text("language", MaxLanguageLength),
            fields.Text("text", MaxTextLength),
            Time: 0
        );
    }

    /// <summary>Reads the exact bytes of the consent of a grant.</summary>
    /// <exception cref="VaultFormatException">It is no consent, or the grant names another one.</exception>
    internal static Consent Read(byte[] json, Grant grant) =>
        ObjectHash.Of(json) == grant.Consent
            ? Read(json).Consent
            : throw new VaultFormatException("consent", "the consent that the grant names");

    /// <exception cref="VaultFormatException">It is no consent.</exception>
    internal static (Consent Consent, byte[] Salt) Read(byte[] json) =>
        JsonFields.Read(json, "consent", fields => (ReadFields(fields), fields.Bytes("salt", SaltSize)));

    /// <summary>Encrypts a consent's JSON under the owner's symmetric key.</summary>
    internal static string SealForOwner(byte[] json, byte[] own) => Seal(json, padded => Jwe.Seal(WrappedType, padded, own));

    /// <summary>Encrypts a consent's JSON for the reader.</summary>
    internal static string SealForReader(byte[] json, IPublicReadingKey reader) =>
        Seal(json, padded => Jwe.SealFor(WrappedType, padded, reader));

    /// <summary>Opens the owner's copy of the consent of a grant.</summary>
    /// <param name="jwe">The copy.</param>
    /// <param name="keys"><see cref="Keyring.ConsentKeys"/>.</param>
    /// <param name="grant">The grant.</param>
    /// <exception cref="VaultFormatException">The grant names another consent.</exception>
    internal static Consent OpenOwn(string jwe, IEnumerable<byte[]> keys, Grant grant) => OpenOwn(jwe, keys, grant, out _);

    /// <summary>The same, with the JSON whose hash the grant names.</summary>
    internal static Consent OpenOwn(string jwe, IEnumerable<byte[]> keys, Grant grant, out string json) =>
        keys.FirstOrDefault(key => Jwe.IsUnder(WrappedType, jwe, key)) is { } own
            ? Read(Jwe.Open(WrappedType, jwe, own), grant, out json)
            : throw new VaultFormatException(WrappedType, "encrypted under a key of the owner's");

    /// <summary>Opens the reader's copy of the consent of a grant, also if it comes with an answer.</summary>
    /// <exception cref="VaultFormatException">The grant names another consent.</exception>
    internal static Consent OpenGranted(string jwe, IEnumerable<IPrivateReadingKey> keys, Grant grant) =>
        OpenGranted(jwe, keys, grant, out _);

    /// <summary>The same, with the JSON whose hash the grant names.</summary>
    internal static Consent OpenGranted(string jwe, IEnumerable<IPrivateReadingKey> keys, Grant grant, out string json)
    {
        if (!Answer.IsInside(jwe))
        {
            return Read(Jwe.OpenFor(WrappedType, jwe, keys), grant, out json);
        }

        byte[] consent = Answer.OpenGranted(jwe, keys).Consent;
        json = Encoding.UTF8.GetString(consent);
        return Read(consent, grant);
    }

    private static string Seal(byte[] json, Func<byte[], string> seal) => PaddedText.Seal([.. json], seal);

    private static Consent Read(byte[] padded, Grant grant, out string json)
    {
        string text = "";
        Consent read = PaddedText.Read(padded, "consent", fields =>
        {
            byte[] raw = fields.RawText();
            if (ObjectHash.Of(raw) != grant.Consent)
            {
                throw new VaultFormatException("consent", "the consent that the grant names");
            }

            text = Encoding.UTF8.GetString(raw);
            var consent = ReadFields(fields);
            fields.Bytes("salt", SaltSize);
            return consent;
        });
        json = text;
        return read;
    }
}
