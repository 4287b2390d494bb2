using System.Buffers.Text;

namespace Custodian.Client.Tests.Sheets;

/// <summary>The parser of the tokens of sheets and passes (sheets.md section 4).</summary>
public sealed class KeyTokenParserTests : IDisposable
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

    private readonly SigningKey _key = SigningKey.Create([1, .. Draws.Bytes("claim key", 31)]);

    [Fact]
    public void Read_AnySignedToken_GivesItsClaimsUnderItsOwnTypeAlone()
    {
        Draws draws = new("claims of key tokens");
        string Text() =>
            string.Concat(
                Enumerable.Range(0, draws.Between(1, 40)).Select(_ => draws.Pick<string>(["a", "\"", "\\", "\0", ".", "é", "😀"]))
            );
        Assert.All(Effort.Rounds(20, 2000), _ =>
        {
            (string, string)? owner = draws.Chance(50) ? (Text(), Text()) : null;
            (string audience, long issued) = (Text(), draws.Next(int.MaxValue));
            string text = KeyToken.Sign(_key, audience, DateTimeOffset.FromUnixTimeSeconds(issued), owner);
            KeyToken token = KeyToken.Read(text, owner is null ? KeyToken.SheetType : KeyToken.PassType)!;
            Assert.Equal((audience, issued, issued + 600, owner), (token.Audience, token.Issued, token.Expires, token.Owner));
            Assert.Equal(_key.PublicKey.ToArray(), token.PublicKey);
            Assert.True(token.IsSigned());
            Assert.Null(KeyToken.Read(text, owner is null ? KeyToken.PassType : KeyToken.SheetType));
        });
    }

    [Fact]
    public void Read_MutantsOfTheText_NeverThrowsAndNoneIsSigned()
    {
        string good = KeyToken.Sign(_key, "node-1", Now);
        KeyToken?[] read =
        [
            .. Mutants
                .OfText(good, Effort.Rounds(500, 50_000), "key tokens")
                .Where(m => m != good)
                .Select(m => KeyToken.Read(m, KeyToken.SheetType)),
        ];
        Assert.Contains(read, token => token is null);
        Assert.Contains(read, token => token is not null);
        Assert.DoesNotContain(read, token => token?.IsSigned() == true);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Read_MutantsOfTheJson_NeverThrowsAndNoneIsSigned(int part)
    {
        string[] parts = KeyToken.Sign(_key, "vault-1", Now, ("https://login.test", "anna")).Split('.');
        KeyToken?[] read =
        [
            .. Mutants
                .Of(Base64Url.DecodeFromChars(parts[part]), Effort.Rounds(1000, 50_000), "json of key tokens")
                .Select(json => Base64Url.EncodeToString(json))
                .Where(mutant => mutant != parts[part])
                .Select(mutant => KeyToken.Read(string.Join('.', parts.Select((p, i) => i == part ? mutant : p)), KeyToken.PassType)),
        ];
        Assert.Contains(read, token => token is null);
        Assert.Contains(read, token => token is not null);
        Assert.DoesNotContain(read, token => token?.IsSigned() == true);
    }

    [Theory]
    [InlineData("""{"aud":"n","iat":1,"exp":2}""", true)]
    [InlineData("""{"aud":"n","iat":1}""", false)]
    [InlineData("""{"aud":"n","iat":1,"exp":2,"exp":2}""", false)]
    [InlineData("""{"aud":"n","iat":1,"exp":2,"nbf":1}""", false)]
    [InlineData("""{"aud":"n","iat":1,"exp":2,"iss":"i","sub":"s"}""", false)]
    [InlineData("""{"aud":["n"],"iat":1,"exp":2}""", false)]
    [InlineData("""{"aud":"\ud800","iat":1,"exp":2}""", false)]
    [InlineData("""{"aud":"n","iat":1.0,"exp":2}""", false)]
    [InlineData("""{"aud":"n","iat":1e0,"exp":2}""", false)]
    [InlineData("""{"aud":"n","iat":-1,"exp":2}""", false)]
    [InlineData("""{"aud":"n","iat":"1","exp":2}""", false)]
    [InlineData("""{"aud":"n","iat":1,"exp":4294967296}""", false)]
    public void Read_Payload_IsTakenOnlyWithExactlyItsMembers(string payload, bool isTaken)
    {
        string[] parts = KeyToken.Sign(_key, "n", Now).Split('.');
        string text = $"{parts[0]}.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(payload))}.{parts[2]}";
        Assert.Equal(isTaken, KeyToken.Read(text, KeyToken.SheetType) is not null);
    }

    public void Dispose() => _key.Dispose();
}
