namespace Custodian.Fuzzing.Targets;

/// <summary>The tokens of a recovery sheet and of its pass. Their parser runs before any check of a signature.</summary>
internal sealed class KeyTokenTarget : Target
{
    private static readonly SigningKey Key = SigningKey.Create(Vectors.Read("sheets-v1")["sheet"]!.Hex("claim_private_key"));
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);
    private static readonly string[] Genuine =
    [
        KeyToken.Sign(Key, "node-1.eu-west", Now),
        KeyToken.Sign(Key, "vault.example", Now, ("https://login.example", "anna")),
    ];

    internal override IEnumerable<byte[]> Seeds() => Genuine.Select(Compact.ToInput);

    internal override bool Accepts(byte[] input)
    {
        string text = Compact.Of(input);
        KeyToken? sheet = KeyToken.Read(text, KeyToken.SheetType);
        KeyToken? pass = KeyToken.Read(text, KeyToken.PassType);
        Require(sheet is null || pass is null, "a token has one type");
        if ((sheet ?? pass) is not { } token)
        {
            return false;
        }

        bool isGenuine = Genuine.Select(Compact.SignedPart).Contains(Compact.SignedPart(text));
        Require(isGenuine || !token.IsSigned(), "a changed token has no valid signature");
        Require(token.Owner.HasValue == (token == pass), "exactly a pass names an owner");

        // A new token always has the longest life.
        JsonNode again = Compact.Payload(KeyToken.Sign(Key, token.Audience, DateTimeOffset.FromUnixTimeSeconds(token.Issued), token.Owner));
        again["exp"] = token.Expires;
        Require(JsonNode.DeepEquals(again, Compact.Payload(text)), "the claims give the same JSON");
        return true;
    }
}
