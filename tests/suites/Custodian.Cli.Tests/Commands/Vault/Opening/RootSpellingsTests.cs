using Custodian.Cli.Files;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

/// <summary>The rules for the bytes of a root, without a vault.</summary>
public sealed class RootSpellingsTests
{
    private const string Line = "0123456789abcdef0123456789abcdef";

    /// <summary>In the texts, L stands for a long line.</summary>
    [Theory]
    [InlineData("L\r\nL\r\n", "L\nL\n")]
    [InlineData("L\nL\n", "L\r\nL\r\n")]
    [InlineData("L\rL\r", "L\nL\n")]
    [InlineData("L\nL", "L\nL\n")]
    [InlineData("L\r\nL\r\n", "L\nL")]
    [InlineData("L\n", "L")]
    [InlineData("\uFEFFL\r\n", "L\n")]
    [InlineData("\uFEFFL\r\n", "\uFEFFL\n")]
    [InlineData("L\n\nL\n\n", "L\nL\n")]
    [InlineData("\r\nL\r\n\r\nL\r\n\r\n", "L\n\nL\n")]
    [InlineData("L\r\n\r\n", "L\n\n")]
    public void Of_ChangedText_HasItselfFirstAndThenTheOriginal(string changed, string original)
    {
        using var spellings = RootSpellings.Of(Bytes(changed));

        Assert.Equal(Bytes(changed), spellings.All[0]);
        Assert.Contains(Bytes(original), spellings.All);
        Assert.Distinct(spellings.All.Select(Convert.ToHexString));
    }

    [Fact]
    public void Of_BinaryRoot_HasNoOtherSpelling()
    {
        using var spellings = RootSpellings.Of([0, .. Bytes("L\r\n")]);

        Assert.Single(spellings.All);
    }

    [Fact]
    public void Of_ShortestRoot_HasNoShorterSpelling()
    {
        using var spellings = RootSpellings.Of(Bytes("L\n").AsSpan(1));

        Assert.All(spellings.All, spelling => Assert.True(spelling.Length >= RootSpellings.LeastLength));
    }

    [Fact]
    public void Dispose_Always_ZeroesEverySpelling()
    {
        var spellings = RootSpellings.Of(Bytes("L\nL\n"));

        spellings.Dispose();

        Assert.All(spellings.All.SelectMany(spelling => spelling), value => Assert.Equal(0, value));
    }

    [Theory]
    [InlineData("my dog is called rex and is seven\n", true)]
    [InlineData("abandon ability able about above absent absorb abstract absurd abuse access accident", true)]
    [InlineData("Mein Hund heißt Rex, und ist 7 Jahre alt.", true)]
    [InlineData("L\n", false)]
    [InlineData("the key: L\n", false)]
    public void AreWords_Text_TellsWordsFromRandomOnes(string text, bool areWords) =>
        Assert.Equal(areWords, PlainText.AreWords(Bytes(text)));

    [Theory]
    [InlineData("""{ "vault_id": "vault.example", "address": "https://vault.example" }""", true)]
    [InlineData("\uFEFF{ \"set_id\": \"acme\", \"threshold\": 2, \"nodes\": [] }", true)]
    [InlineData("""{ "issuer": "https://login.example", "client_id": "custody", "nodes": [] }""", true)]
    [InlineData("""{ "node": { "node_id": "a" }, "sets": ["acme"] }""", true)]
    [InlineData("""{ "vault": "v", "iss": "https://login.example", "sub": "b", "signing": "5qJ0" }""", true)]
    [InlineData("""{ "node-1": ["node-1/log\u002B4daca0cb\u002BAjBZ", "node-1/witness+52c1808a+ASlS"] }""", true)]
    [InlineData("custodian-contact:eyJ2YXVsdCI6InZhdWx0LmV4YW1wbGUi", true)]
    [InlineData("<!doctype html><pre>custody kit 1/2 H4sI.</pre>", true)]
    [InlineData("""{ "client_id": "1", "private_key": "L" }""", false)]
    [InlineData("""{ "wallet": { "vault_id": "1" }, "seed": ["L"] }""", false)]
    [InlineData("""{ "vault_id": """, false)]
    public void Recognise_Json_KnowsThePublicFilesOfThisProduct(string text, bool isOwn) =>
        Assert.Equal(isOwn, KeyFile.Recognise(Bytes(text)) == KeyKind.OwnFile);

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text.Replace("L", Line, StringComparison.Ordinal));
}
