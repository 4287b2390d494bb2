using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>A business asks whoever opens its link for some items, and proposes the consent (docs/spec/consent.md, section 2).</summary>
/// <param name="Asker">The business's account.</param>
/// <param name="Domain">The business's website.</param>
/// <param name="Reference">The business's own name for this request.</param>
/// <param name="Items">The questions.</param>
/// <param name="Terms">The words of the consent. Their time is no part of a request.</param>
/// <param name="ReadFor">How long the grants last, in ms.</param>
/// <param name="Return">The address to which the person's browser brings the return code; null if there is none.</param>
/// <param name="Time">The time of the request, in Unix ms.</param>
/// <param name="Expires">The first moment at which an answer is too late, in Unix ms of the vault's clock.</param>
internal sealed record ConsentRequest(
    VaultAccount Asker,
    RequestDomain Domain,
    string Reference,
    ImmutableArray<RequestItem> Items,
    Consent Terms,
    long ReadFor,
    string? Return,
    long Time,
    long Expires
)
{
    internal const int MaxItems = 20;
    internal const int MaxReferenceLength = 128;
    internal const int MaxKindLength = 100;

    /// <summary>A hundred years in ms. So the end of a grant is always a time that the formats can hold.</summary>
    internal const long MaxReadFor = 36_525L * 24 * 60 * 60 * 1000;

    /// <summary>The kinds that apps translate.</summary>
    internal static ImmutableArray<string> KnownKinds { get; } =
    ["name", "birthdate", "address", "email", "phone_number", "passport", "id_card", "proof_of_address"];

    /// <exception cref="VaultFormatException">A field breaks the format, or the request is too long.</exception>
    internal SignedRequest Sign(PrivateJwk asker) => SignedRequest.ReadUnverified(Jws.Sign(SignedRequest.Type, asker, Write));

    /// <summary>Reads every field after the version.</summary>
    internal static ConsentRequest Read(JsonFields fields)
    {
        VaultId vault = fields.Vault();
        var domain = RequestDomain.Read(fields);
        long time = fields.Time("time");
        ImmutableArray<RequestItem> items = fields.List("items", MaxItems, ReadItem);
        return new ConsentRequest(
            fields.Object("asker", user => VaultAccount.ReadUser(user, vault)),
            domain,
            fields.Text("reference", MaxReferenceLength),
            items.IsEmpty ? throw fields.Wrong("items", "at least one item") : items,
            fields.Object("terms", Consent.ReadTerms),
            fields.Number("read_for", 1, MaxReadFor),
            fields.OptionalText("return", RequestDomain.MaxReturnLength) is { } address ? domain.CheckReturn(address) : null,
            time,
            fields.Number("expires", time + 1)
        );
    }

    private static RequestItem ReadItem(JsonFields item) => new(item.Text("kind", MaxKindLength), item.Flag("optional"));

    private void Write(Utf8JsonWriter json)
    {
        json.WriteString("vault", Asker.Vault.Value);
        json.WriteObject("asker", Asker.WriteUser);
        json.WriteString("domain", Domain.Name);
        json.WriteString("reference", Reference);
        json.WriteList("items", Items, item =>
        {
            json.WriteString("kind", item.Kind);
            json.WriteFlag("optional", item.IsOptional);
        });
        json.WriteObject("terms", Terms.WriteTerms);
        json.WriteNumber("read_for", ReadFor);
        json.WriteOptional("return", Return);
        json.WriteNumber("time", Time);
        json.WriteNumber("expires", Expires);
    }
}
