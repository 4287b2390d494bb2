using Custodian.Node.Tests.Host;
using Custodian.Server.Tokens;

namespace Custodian.Node.Tests.Access;

public sealed class JwksFileTests : IDisposable
{
    private const string Issuer = "https://login.example";

    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-jwks-").FullName;
    private readonly TestLog _log = new();

    private string File => Path.Combine(_folder, "jwks.json");

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("{\"keys\":[{\"kty\":\"EC\",\"crv\":\"P-2")]
    [InlineData("{}")]
    [InlineData("{\"error\":\"come back later\"}")]
    [InlineData("{\"keys\":{\"kty\":\"EC\"}}")]
    [InlineData("{\"keys\":[null]}")]
    [InlineData("null")]
    public void Current_FileSpoilt_KeepsTheLastGoodKeysAndSaysSoOnce(string? spoilt)
    {
        Write(TestKeys.Jwks("a"));
        JwksFile keys = Open();
        Assert.Equal(["a"], KeyIds(keys));
        Write(spoilt);
        Assert.Equal(["a"], KeyIds(keys));
        Assert.Equal(["a"], KeyIds(keys));
        Assert.Contains("cannot be used", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
        Write(TestKeys.Jwks("a", "b"));
        Assert.Equal(["a", "b"], KeyIds(keys));
        Assert.Empty(_log.TakeWarnings());
    }

    [Fact]
    public void Current_NeverAnyKeys_GivesNoneAndDoesNotThrow()
    {
        JwksFile keys = Open();
        Assert.Empty(KeyIds(keys));
        Assert.Single(_log.TakeWarnings());
        Write(TestKeys.Jwks("a"));
        Assert.Equal(["a"], KeyIds(keys));
    }

    [Fact]
    public void Current_FileUnchanged_IsTheSameObject()
    {
        Write(TestKeys.Jwks("a"));
        JwksFile keys = Open();
        Assert.Same(keys.Current, keys.Current);
    }

    [Fact]
    public void Current_LinkInThePathExchanged_TakesTheNewKeysThoughTimeAndLengthAreTheSame()
    {
        using var volume = new SecretVolume();
        volume.Renew(("jwks.json", TestKeys.Jwks("a")));
        var keys = new JwksFile(Issuer, volume.PathOf("jwks.json"), _log.CreateLogger("access"));
        Assert.Equal(["a"], KeyIds(keys));

        volume.Renew(("jwks.json", TestKeys.Jwks("b")));

        Assert.Equal(["b"], KeyIds(keys));
    }

    [Theory]
    [InlineData("""{"keys":[]}""")]
    [InlineData("""{"keys":[{"kty":"RSA","use":"enc","alg":"RSA-OAEP","kid":"e","n":"AQAB","e":"AQAB"}]}""")]
    [InlineData("""{"keys":[{"kty":"OKP","crv":"Ed25519","use":"sig","kid":"b","x":"11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"}]}""")]
    [InlineData(
        """{"keys":[{"kty":"EC","crv":"P-256","kid":"b","x":"axfR8uEsQkf4vOblY6RA8ncDfYEt6zOg9KE5RdiYwpY","y":"T-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfV"}]}"""
    )]
    [InlineData("""{"keys":[{"kty":"EC"}]}""")]
    [InlineData("""{"keys":[{"kty":["EC"],"kid":{}}]}""")]
    public void Current_ListHasNoKeyForSignatures_WithdrawsTheOnlyOneAndWarnsOnce(string list)
    {
        Write(TestKeys.Jwks("a"));
        JwksFile keys = Open();
        Assert.Equal(["a"], KeyIds(keys));

        Write(list);

        Assert.Empty(KeyIds(keys));
        Assert.Empty(KeyIds(keys));
        Assert.Contains("lists no key that can be used", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    /// <summary>
    /// At the start, a node reports a faulty JWKS file as such, and names the setting. So the parser may throw only the documented
    /// exceptions.
    /// </summary>
    [Fact]
    public void Parse_Mutated_IsKeysOrNoJwks()
    {
        string good = TestKeys.Jwks("a", "b");
        Assert.Equal(2, Jwks.Parse(good).Count);
        int refused = 0;
        foreach (string mutant in Mutants.OfText(good, Effort.Rounds(4_000, 400_000), "jwks"))
        {
            try
            {
                Assert.InRange(Jwks.Parse(mutant).Count, 0, 4);
            }
            catch (InvalidDataException)
            {
                refused++;
            }
        }

        Assert.NotEqual(0, refused);
    }

    public void Dispose()
    {
        _log.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private static IEnumerable<string> KeyIds(JwksFile keys) => keys.Current.Select(k => k.KeyId);

    private JwksFile Open() => new(Issuer, File, _log.CreateLogger("access"));

    private void Write(string? json)
    {
        System.IO.File.Delete(File);
        if (json is not null)
        {
            System.IO.File.WriteAllText(File, json);
        }
    }
}
