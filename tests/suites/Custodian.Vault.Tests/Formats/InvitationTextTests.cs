namespace Custodian.Vault.Tests.Formats;

/// <summary>Invitations as mail, chat and editors deliver them.</summary>
public sealed class InvitationTextTests
{
    private const int Rounds = 2000;

    private static readonly Invitation Ben = Of("Bén");
    private static readonly Invitation Own = Of("anna");
    private static readonly string Link = Ben.ToString();

    private static readonly string[] Before =
    [
        "",
        "your invitation:\n",
        "Hi Anna, ",
        "<",
        "(",
        "\"",
        "*",
        "_",
        "\uFEFF",
        "{ ",
        "https://app.example/#",
    ];
    private static readonly string[] After =
    [
        "",
        ".",
        ">",
        ")",
        "_",
        "==",
        "\nyou have no contacts yet\n",
        "\n-- \nBen",
        " see custodian-contact.json",
    ];
    private static readonly string[] Breaks = ["\n", "\r\n", " ", "\n> ", "\r\n>> ", "=\r\n", "\u200B", "\u00AD", "\u00A0", "\n\t"];
    private static readonly string[] Schemes =
    [
        Invitation.Scheme,
        "Custodian-contact:",
        "CUSTODIAN-CONTACT: ",
        "custodian\u2011contact://",
        "custodian-contact%3A",
    ];

    private static readonly Encoding[] Encodings =
    [
        Encoding.UTF8,
        Encoding.Unicode,
        Encoding.BigEndianUnicode,
        Encoding.UTF32,
        new UTF32Encoding(bigEndian: true, byteOrderMark: true),
    ];

    [Fact]
    public void Find_InAnyDelivery_GivesTheInvitation()
    {
        var draws = new Draws("deliveries");
        for (int round = 0; round < Rounds; round++)
        {
            Invitation sent = Draw(draws);
            Assert.Equal(sent, InvitationText.Find(Deliver(sent.ToString(), draws), Own.Account));
        }
    }

    /// <summary>A changed link may name another account or key. The vault's keys then do not fit, but the parser cannot know that.</summary>
    [Fact]
    [Trait("Stage", "vault")]
    public void Find_InAChangedLink_RefusesItOrReadsWhatItSays()
    {
        var draws = new Draws("changed links");
        for (int round = 0; round < Rounds; round++)
        {
            string link = Draw(draws).ToString();
            int at = draws.Next(link.Length);
            string changed =
                link[..at] + (char)draws.Next(draws.Chance(90) ? 128 : 0x10000) + link[Math.Min(link.Length, at + draws.Next(6))..];
            Exception? refusal = Record.Exception(() => InvitationText.Find(Deliver(changed, draws), Own.Account));
            Assert.True(refusal is null or FormatException, $"{changed}: {refusal}");
        }
    }

    [Fact]
    public void Find_InALinkThatIsCutAnywhere_Refuses() =>
        Assert.All(Enumerable.Range(0, Link.Length), length =>
            Assert.ThrowsAny<FormatException>(() => InvitationText.Find(Link[..length], Own.Account))
        );

    [Fact]
    public void Find_InAFileWithAByteOrderMark_GivesTheInvitation()
    {
        string json = Encoding.UTF8.GetString(Ben.ToJson());
        foreach (Encoding encoding in Encodings)
        {
            foreach (
                string text in (string[])
                    [Link, json, $"```json\n{json}\n```", $"\r\n{json.Replace(",", ",\r\n  ", StringComparison.Ordinal)}\r\n"]
            )
            {
                Assert.Equal(
                    Ben,
                    InvitationText.Find(InvitationText.Decode([.. encoding.Preamble, .. encoding.GetBytes(text)]), Own.Account)
                );
            }
        }
    }

    [Theory]
    [InlineData("utf-16")]
    [InlineData("latin1")]
    public void Find_InAnotherEncodingWithoutAByteOrderMark_GivesALink_AndRefusesAContactFile(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        string json = Encoding.UTF8.GetString(Of("j\u00fcrgen").ToJson());

        Assert.Equal(Ben, Find($"Gr\u00fc\u00dfe\r\n{Link}"));
        string unescaped = json.Replace("\\u00fc", "\u00fc", StringComparison.OrdinalIgnoreCase);
        Assert.Contains("saved as UTF-8", Assert.Throws<VaultFormatException>(() => Find(unescaped)).Message, StringComparison.Ordinal);

        Invitation Find(string text) => InvitationText.Find(InvitationText.Decode(encoding.GetBytes(text)), Own.Account);
    }

    [Fact]
    public void Find_AmongSeveralLinks_TakesOnlyTheOneOfAnotherAccount()
    {
        Assert.Equal(Ben, InvitationText.Find($"[{Link}]({Link})\n> {Own}", Own.Account));
        Assert.Equal(Ben, InvitationText.Find($"{{\"invitation\":\"{Link}\"}}", Own.Account));
        Assert.Equal(Own, InvitationText.Find(Own.ToString(), Own.Account));
        Assert.Throws<FormatException>(() => InvitationText.Find($"{Link}\n{Of("carol")}", Own.Account));
        Assert.Throws<FormatException>(() => InvitationText.Find($"{Link}\n{Ben with { Signing = Own.Signing }}", Own.Account));
        Assert.Throws<FormatException>(() => InvitationText.Find($"{Link[..^9]}\n> {Of("carol")}", Own.Account));
    }

    [Fact]
    public void ReadFile_OfAPageWithALink_Refuses() => Assert.Throws<VaultFormatException>(() => InvitationText.ReadFile($"<p>{Link}</p>"));

    private static Invitation Of(string user) => new(new VaultAccount(Person.Vault, "https://login.example", user), ObjectHash.Of(user));

    private static Invitation Draw(Draws draws) =>
        Of(
            string.Concat(
                Enumerable.Range(0, draws.Between(1, 40)).Select(_ => draws.Pick(["b", "7", "}", "\"", "\\", "~", "?", "ü", "語"]))
            )
        );

    private static string Deliver(string link, Draws draws)
    {
        string spelled = link.Replace(Invitation.Scheme, draws.Pick(Schemes), StringComparison.Ordinal);
        IEnumerable<string> lines = spelled.Chunk(draws.Between(1, 200)).Select(line => new string(line));
        return draws.Pick(Before) + string.Join(draws.Pick(Breaks), lines) + draws.Pick(After);
    }
}
