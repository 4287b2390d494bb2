using System.Buffers.Text;
using System.Text.Json.Nodes;
using Custodian.Client.Tests.Cli;

namespace Custodian.Client.Tests.Logins;

/// <summary>A device whose login file has <c>continues</c>.</summary>
public sealed class FormerIssuerTests
{
    private const string Moved = """{"continues":{"issuer":"https://old.example","subject_claim":"former_sub"}}""";

    private static readonly FormerIssuer Former = new("https://old.example", "former_sub");
    private static readonly CustodianSet Set = CustodianSet.Parse(CustodyAtHome.SetJson());
    private static readonly JsonNode Vectors = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "continued-token-v1.json"))
    )!;

    public static TheoryData<int> Cases { get; } = [.. Enumerable.Range(0, Vectors["cases"]!.AsArray().Count)];

    [Theory]
    [MemberData(nameof(Cases))]
    public void Wrap_Vector_HasItsOutcome(int index)
    {
        JsonNode vector = Vectors["cases"]![index]!;
        string token = (string)vector["token"]!;
        if ((string?)vector["outcome"] == "refused")
        {
            Assert.Contains("former_sub", Assert.Throws<FormatException>(() => Former.Wrap(token)).Message, StringComparison.Ordinal);
            return;
        }

        string wrapped = Former.Wrap($"{token}\n");

        Assert.Equal(wrapped, Former.Wrap(wrapped));
        if (vector["payload"] is not { } payload)
        {
            Assert.Equal(token, wrapped);
            return;
        }

        Assert.Equal((string?)Vectors["header"], wrapped.Split('.')[0]);
        Assert.True(JsonNode.DeepEquals(payload, JsonNode.Parse(Base64Url.DecodeFromChars(wrapped.Split('.')[1]))));
        Assert.Equal(new ContinuedToken(Former.Issuer, (string)payload["sub"]!, token), ContinuedToken.Read(wrapped));
    }

    [Fact]
    public void ReadAndWrap_AnyCharacterChangedOrCutOff_NeverFailUnexpectedly()
    {
        string wrapped = Former.Wrap((string)Vectors["cases"]![1]!["token"]!);
        byte[] draws = Draws.Bytes("continued/damage", wrapped.Length);
        for (int i = 0; i < wrapped.Length; i++)
        {
            string damaged = $"{wrapped[..i]}{(char)(draws[i] & 0x7F)}{wrapped[(i + 1)..]}";

            Assert.Null(ContinuedToken.Read(wrapped[..i]));
            Assert.Null(Record.Exception(() => ContinuedToken.Read(damaged)));
            Assert.True(Record.Exception(() => Former.Wrap(damaged)) is null or FormatException, damaged);
        }
    }

    [Fact]
    public async Task LogInAsync_WithAndWithoutTheClaim_NamesTheUserAsBeforeOrNamesTheClaim()
    {
        using TemporaryFolder folder = new();
        await using StandInProvider provider = await StandInProvider.StartAsync();
        await using OpenIdTokens tokens = new(CustodianLogin.Parse(provider.LoginFile(Moved), Set), new RefreshTokenFile(folder["login"]));
        Task<OpenIdUser> LogInAsync() => tokens.LogInAsync(address => _ = StandInProvider.BrowseAsync(address)).WaitAsync(Patience.Limit);

        LoginException missing = await Assert.ThrowsAsync<LoginException>(LogInAsync);
        provider.Claims = (claims, _) => claims["former_sub"] = "m-1";
        OpenIdUser user = await LogInAsync();
        LoginClaims signed = LoginToken.Read(await tokens.GetAsync(Set.Nodes[0].Id))!.Token!.Claims;

        Assert.Contains("former_sub, which 'continues' names", missing.Message, StringComparison.Ordinal);
        Assert.Equal((Former.Issuer, "m-1"), (user.Issuer, user.Subject));
        Assert.Equal((Former.Issuer, "sub", "m-1"), (signed.Issuer, signed.SubjectClaim, signed.Subject));
    }

    [Theory]
    [InlineData("continues", "\"https://old.example\"")]
    [InlineData("continues.issuer", """{"subject_claim":"sub"}""")]
    [InlineData("continues.issuer", """{"issuer":"https://new.example","subject_claim":"sub"}""")]
    [InlineData("continues.subject_claim", """{"issuer":"https://old.example"}""")]
    [InlineData("continues.subject_claim", """{"issuer":"https://old.example","subject_claim":"Email"}""")]
    [InlineData("continues.continues", """{"issuer":"https://old.example","subject_claim":"sub","continues":{}}""")]
    public void Parse_OneWrongField_IsNamed(string field, string continues) =>
        Assert.StartsWith(
            $"{field} should be ",
            Assert.Throws<FormatException>(() => Login($$"""{"continues":{{continues}}}""")).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"continues":{"issuer":"https://old.example/","subject_claim":"former_sub"}}""")]
    [InlineData("""{"continues":{"issuer":"https://old.example","subject_claim":"sub"}}""")]
    public void Fingerprint_ContinuesDiffers_DiffersAndIsAskedFor(string other)
    {
        Assert.NotEqual(CustodianSet.Fingerprint(Set, Login(Moved)), CustodianSet.Fingerprint(Set, Login(other)));
        Assert.True(CustodianSet.NeedsFingerprint(Set, Login(Moved), Set, Login(other)));
        Assert.False(CustodianSet.NeedsFingerprint(Set, Login(other), Set, Login(other)));
    }

    private static CustodianLogin Login(string changes) =>
        CustodianLogin.Parse(
            new JsonObject
            {
                ["issuer"] = "https://new.example",
                ["client_id"] = "custodian",
                ["bound"] = true,
            }.With(changes),
            Set
        );
}
