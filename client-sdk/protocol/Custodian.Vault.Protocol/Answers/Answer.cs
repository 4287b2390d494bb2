using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Says which question of which request a grant answers (docs/spec/consent.md, section 4). Its hash is the salt of the grant's consent, so
/// the grant's signature covers it.
/// </summary>
internal sealed class Answer
{
    private const string ReadersType = "vault-answer+jwe";
    private const string OwnersType = "vault-own-answer+jwe";
    private const int RandomSize = 32;

    private Answer(byte[] json, JsonFields fields)
    {
        fields.Version();
        Json = json;
        Request = SignedRequest.ReadUnverified(fields.Text("request", SignedRequest.MaxSize));
        ImmutableArray<RequestItem> asked = Request.Request.Items;
        Items = ReadItems(fields, asked);
        Item = (int)fields.Number("item", 0, asked.Length - 1);
        Signing = fields.Object("signing", PublicJwk.ReadPoint);
        Code = ReturnCode.Read(fields);
        Level = ReadLevel(fields);
        fields.Bytes("random", RandomSize);
        if (!Items.Contains(Item))
        {
            throw fields.Wrong("item", "one of the answer's items");
        }
    }

    /// <summary>The exact bytes.</summary>
    internal byte[] Json { get; }

    /// <summary>The request. Nothing here checks who signed it.</summary>
    internal SignedRequest Request { get; }

    /// <summary>The index of the item that this grant answers.</summary>
    internal int Item { get; }

    /// <summary>The indexes of all items that the person answered, rising. Every required item is among them.</summary>
    internal ImmutableArray<int> Items { get; }

    /// <summary>The person's signing key.</summary>
    internal PublicJwk Signing { get; }

    internal ReturnCode Code { get; }

    internal StatedLevel Level { get; }

    private byte[] Salt => SHA256.HashData([.. "custodian/vault/v1 answer"u8, .. Json]);

    /// <summary>Makes the answer for one item. The answers for the other items differ only in <paramref name="item"/>.</summary>
    /// <exception cref="VaultFormatException">A required item is missing, or an index is not one of the request.</exception>
    internal static Answer Make(
        SignedRequest request,
        int item,
        IEnumerable<int> items,
        PublicJwk signing,
        ReturnCode code,
        StatedLevel level
    ) =>
        Read(
            JsonText.Write(json =>
            {
                json.WriteNumber("v", 1);
                json.WriteString("request", request.Jws);
                json.WriteNumber("item", item);
                json.WriteStartArray("items");
                foreach (int index in items.Order())
                {
                    json.WriteNumberValue(index);
                }

                json.WriteEndArray();
                json.WriteObject("signing", signing.Write);
                json.WriteString("code", code.Value);
                json.WriteString("holder", level == StatedLevel.User ? "user" : "platform");
                json.WriteString("random", Base64Text.Encode(RandomNumberGenerator.GetBytes(RandomSize)));
            })
        );

    /// <exception cref="VaultFormatException">It is no answer.</exception>
    internal static Answer Read(byte[] json) => JsonFields.Read(json, "answer", fields => new Answer(json, fields));

    /// <summary>Reads the answer that belongs to a consent.</summary>
    /// <exception cref="VaultFormatException">The consent's salt is not the answer's hash, or its terms are not the request's.</exception>
    internal static Answer Read(byte[] json, byte[] consent)
    {
        Answer answer = Read(json);
        (Consent words, byte[] salt) = Consent.Read(consent);
        return !salt.AsSpan().SequenceEqual(answer.Salt)
                ? throw new VaultFormatException("answer", "the one whose hash is the consent's salt")
            : words with { Time = 0 } != answer.Request.Request.Terms
                ? throw new VaultFormatException("consent", "the terms of the request")
            : answer;
    }

    /// <summary>The JSON of the consent for this answer's grant.</summary>
    internal byte[] WriteConsent(long nowMs) => (Request.Request.Terms with { Time = nowMs }).Write(Salt);

    /// <summary>Checks that a grant is the one that the request asks for.</summary>
    /// <exception cref="VaultFormatException">It has another reader or another duration.</exception>
    internal void CheckGrant(Grant grant)
    {
        if (grant.Reader != Request.Request.Asker)
        {
            throw new VaultFormatException("grant.reader", "the asker of the request");
        }

        if (grant.Until - grant.From != Request.Request.ReadFor)
        {
            throw new VaultFormatException("grant.until", "the request's read_for after the grant's beginning");
        }
    }

    /// <summary>Encrypts the reader's copy of the consent, together with the answer.</summary>
    internal string SealForReader(byte[] consent, IPublicReadingKey reader) =>
        PaddedText.Seal(
            JsonText.Write(json =>
            {
                json.WriteNumber("v", 1);
                json.WriteString("consent", Base64Text.Encode(consent));
                json.WriteString("answer", Base64Text.Encode(Json));
            }),
            padded => Jwe.SealFor(ReadersType, padded, reader)
        );

    /// <summary>Encrypts the answer under the owner's symmetric key.</summary>
    internal string SealForOwner(byte[] own) => PaddedText.Seal([.. Json], padded => Jwe.Seal(OwnersType, padded, own));

    /// <summary>Whether a reader's copy of a consent says that it has an answer.</summary>
    /// <exception cref="VaultFormatException">It is no JWE.</exception>
    internal static bool IsInside(string jwe) => JoseHeader.HasType(jwe, ReadersType);

    /// <summary>Decrypts the result of <see cref="SealForReader"/>. Checks neither part.</summary>
    /// <exception cref="VaultFormatException">It is no such copy for the owner of these keys.</exception>
    internal static (byte[] Consent, byte[] Answer) OpenGranted(string jwe, IEnumerable<IPrivateReadingKey> keys) =>
        PaddedText.Read(Jwe.OpenFor(ReadersType, jwe, keys), ReadersType, fields =>
        {
            fields.Version();
            return (fields.Bytes("consent"), fields.Bytes("answer"));
        });

    /// <summary>Opens the owner's copy.</summary>
    /// <param name="jwe">The copy.</param>
    /// <param name="keys"><see cref="Keyring.ConsentKeys"/>.</param>
    /// <param name="consent">
    /// The JSON of the grant's consent. No Change names the copy, so only the salt shows that it is the right one.
    /// </param>
    /// <exception cref="VaultFormatException">It is not the answer of this consent.</exception>
    internal static Answer OpenOwn(string jwe, IEnumerable<byte[]> keys, byte[] consent) =>
        keys.FirstOrDefault(key => Jwe.IsUnder(OwnersType, jwe, key)) is { } own
            ? Read(PaddedText.Unpad(Jwe.Open(OwnersType, jwe, own), OwnersType).ToArray(), consent)
            : throw new VaultFormatException(OwnersType, "encrypted under a key of the owner's");

    private static ImmutableArray<int> ReadItems(JsonFields fields, ImmutableArray<RequestItem> asked)
    {
        ImmutableArray<int> items = fields.Indexes("items", asked.Length);
        return items.SequenceEqual(Enumerable.Range(0, asked.Length).Where(i => !asked[i].IsOptional || items.Contains(i)))
            ? items
            : throw fields.Wrong("items", "rising indexes, with every item that is not optional");
    }

    private static StatedLevel ReadLevel(JsonFields fields) =>
        fields.Text("holder", int.MaxValue) switch
        {
            "user" => StatedLevel.User,
            "platform" => StatedLevel.Service,
            _ => throw fields.Wrong("holder", "user or platform"),
        };
}
