using System.Collections.Immutable;
using System.Text;

namespace Custodian.Vault;

/// <summary>
/// An answer that no web session has claimed yet. Only <see cref="BusinessClient.ReleaseAsync"/> tells who answered, and gives the items.
/// </summary>
/// <param name="Text">The answer for a database: about 10 kB for each item. Its return code is encrypted for the business.</param>
public sealed record SealedAnswer(string Text)
{
    /// <summary>Does not contain the text, which is long.</summary>
    public override string ToString() => "[sealed answer]";

    internal static SealedAnswer Of(IEnumerable<ArrivedGrant> grants) =>
        new(
            Encoding.UTF8.GetString(
                JsonText.Write(json =>
                {
                    json.WriteNumber("v", 1);
                    json.WriteList("grants", grants, grant =>
                    {
                        json.WriteString("grant", grant.Grant);
                        json.WriteString("consent", grant.Consent);
                        json.WriteNumber("time", grant.ArrivedMs);
                    });
                })
            )
        );

    /// <exception cref="FormatException">The text is damaged.</exception>
    internal ImmutableArray<ArrivedGrant> ReadGrants() => JsonFields.Read(Encoding.UTF8.GetBytes(Text), "sealed_answer", fields =>
        {
            fields.Version();
            return fields.List("grants", ConsentRequest.MaxItems, ReadGrant);
        });

    private static ArrivedGrant ReadGrant(JsonFields fields) =>
        new(fields.Text("grant", int.MaxValue), fields.Text("consent", int.MaxValue), fields.Time("time"));
}
