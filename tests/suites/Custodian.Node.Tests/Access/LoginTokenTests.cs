using System.Buffers.Text;
using System.Text.Json.Nodes;

namespace Custodian.Node.Tests.Access;

/// <summary>Tests the writer and the parser of a bound login's token.</summary>
public sealed class LoginTokenTests
{
    private static readonly LoginClaims Claims = new("https://login.example", "sub", "anna", "node-1", "custody", 1000, 1600, "a.b.c");

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Sign_PublishedVector_GivesItsNonceAndItsSignedBytes(int index)
    {
        JsonNode vectors = JsonNode.Parse(Repository.Read("docs/spec/vectors/login-v1.json"))!;
        JsonNode vector = vectors["cases"]![index]!;
        string Text(string name) => vector[name]!.ToString();
        using var key = LoginKey.Create(Convert.FromHexString(Text("private_key")), Convert.FromHexString(Text("salt")));
        var claims = new LoginClaims(
            vectors["issuer"]!.ToString(),
            Text("subject_claim"),
            Text("subject"),
            Text("audience"),
            Text("scope"),
            (long)vector["iat"]!,
            (long)vector["exp"]!,
            Text("id_token")
        );

        LoginToken published = LoginToken.Read(Text("token"))!.Token!;

        Assert.Equal(Text("nonce"), key.Nonce);
        Assert.Equal(Text("token").Split('.')[..2], key.Sign(claims).Split('.')[..2]);
        Assert.Equal((claims, key.Nonce, true), (published.Claims, published.Nonce, published.IsSigned()));
    }

    [Fact]
    public void Read_AnySignedClaims_GivesThemBack()
    {
        var draws = new Draws("login/round trip");
        string[] pieces = ["a", "\"", "\\", "\0", "\n", "é", "+", ".", "\u2028", "\U0001F511"];
        string Text() => string.Concat(Enumerable.Range(0, draws.Between(1, 30)).Select(_ => draws.Pick(pieces)));
        foreach (int _ in Effort.Rounds(20, 2000))
        {
            using LoginKey key = KeyOf(draws);
            var claims = new LoginClaims(
                Text(),
                draws.Pick(["sub", "oid"]),
                Text(),
                Text(),
                Text(),
                draws.Next(int.MaxValue),
                uint.MaxValue,
                Text()
            );

            LoginToken token = LoginToken.Read(key.Sign(claims))!.Token!;

            Assert.Equal((claims, key.Nonce, true), (token.Claims, token.Nonce, token.IsSigned()));
        }
    }

    [Fact]
    public void Read_MutantsOfTheText_AreNeverASignedToken()
    {
        string good = Signed(Claims);
        string[] padded = [good + "==", good + "\n", good.Insert(good.Length - 8, " "), good + "."];

        Assert.All(Mutants.OfText(good, Effort.Rounds(500, 100_000), "login/text").Where(mutant => mutant != good).Concat(padded), mutant =>
            Assert.False(LoginToken.Read(mutant)?.Token?.IsSigned() ?? false)
        );
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Read_MutantsOfTheJson_GiveATokenOrAFaultOrNothing(int part)
    {
        string[] parts = Signed(Claims).Split('.');
        foreach (
            byte[] json in Mutants.Of(Base64Url.DecodeFromChars(parts[part]), Effort.Rounds(500, 100_000), "login/json", mostChanges: 2)
        )
        {
            parts[part] = Base64Url.EncodeToString(json);

            LoginReading? reading = LoginToken.Read(string.Join('.', parts));

            Assert.True(reading is null or { Token: null, Fault: not null } or { Token: not null, Fault: null });
        }
    }

    [Theory]
    [InlineData("\"aud\":", "\"aud\":\"node-2\",\"aud\":")]
    [InlineData("\"aud\":", "\"\\u0061ud\":\"node-2\",\"aud\":")]
    [InlineData("anna", "\\ud800")]
    [InlineData("\"iss\"", "\"\\ud800\"")]
    [InlineData("1000", "1e3")]
    [InlineData("1000", "1000.0")]
    [InlineData("1000", "\"1000\"")]
    [InlineData("1000", "-1")]
    [InlineData("1600", "4294967296")]
    [InlineData("{", "{\"nbf\":0,")]
    public void Read_PayloadThatParsersMayReadDifferently_IsNoToken(string good, string odd)
    {
        string[] parts = Signed(Claims).Split('.');
        string json = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(parts[1]));
        parts[1] = Base64Url.EncodeToString(Encoding.UTF8.GetBytes(json.Replace(good, odd, StringComparison.Ordinal)));

        Assert.Null(LoginToken.Read(string.Join('.', parts))?.Token);
    }

    [Fact]
    public void Sign_LongestIdToken_IsReadAndOneMoreCharacterIsRefused()
    {
        string longest = new('x', LoginToken.LongestIdToken);

        Assert.NotNull(LoginToken.Read(Signed(Claims with { IdToken = longest, Subject = new string('s', 1024) }))?.Token);
        Assert.Throws<ArgumentException>(() => Signed(Claims with { IdToken = longest + "x" }));
    }

    private static LoginKey KeyOf(Draws draws) => LoginKey.Create([1, .. draws.Bytes(31)], draws.Bytes(32));

    private static string Signed(LoginClaims claims)
    {
        using LoginKey key = KeyOf(new Draws("login/key"));
        return key.Sign(claims);
    }
}
