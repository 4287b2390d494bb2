using System.Text.Json.Nodes;
using Custodian.Client.Notices;
using Custodian.Client.Tests.Cli;

namespace Custodian.Client.Tests.Notices;

/// <summary>Tests the rules for addresses: the scenarios that both SDKs share, and random texts.</summary>
public sealed class NoticeScenarioTests
{
    private static readonly JsonNode Scenarios = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "notices-v1.json"))
    )!;

    [Fact]
    public void Parse_EachScenario_GivesItsFormOrRefuses() =>
        Assert.All(Rows("addresses"), row => Assert.Equal((string?)row["form"], Form((string)row["typed"]!)));

    [Fact]
    public void AccountOf_EachScenario_IsTheMainAccount() => Assert.All(Rows("accounts"), row =>
        {
            var set = CustodianSet.Create(SetId.Parse((string)row["set"]!), 3, CustodianSet.Parse(CustodyAtHome.SetJson()).Nodes);
            Assert.Equal((string?)row["account"], set.AccountOf((string)row["iss"]!, (string)row["sub"]!).ToString());
        });

    [Fact]
    public void ApplyTo_EachScenario_GivesItsAddresses() => Assert.All(Rows("changes"), row =>
        {
            AddressChange change = new()
            {
                Add = List(row["add"])!,
                Remove = List(row["remove"])!,
                RemoveOthers = (bool)row["removeOthers"]!,
            };
            Assert.Equal(List(row["next"]), change.ApplyTo(List(row["present"])!));
        });

    [Fact]
    public void AddressQuestion_EachScenario_NamesCustodiansAndAgreedAddresses() => Assert.All(Rows("questions"), row =>
        {
            static KeptAddress Kept(char letter) => new(NoticeAddress.Parse($"{letter}@example.com"), "en", char.IsUpper(letter), null);
            IEnumerable<ServerNotices> servers = ((string)row["shown"]!)
                .Split(' ')
                .Select(
                    (word, at) =>
                        new ServerNotices($"{"abcdev"[at]}", at < 5 ? ServerRole.Custodian : ServerRole.Vault)
                        {
                            SendsMail = word != "-",
                            Addresses = [.. word.Where(char.IsLetter).Select(Kept)],
                        }
                );

            var question = AddressQuestion.Of([.. servers], ((string)row["keeping"]!).Select(node => NodeId.Parse($"{node}")));

            Assert.Equal((string?)row["expect"]?["nodes"], question is null ? null : string.Concat(question.Nodes));
            Assert.Equal((string?)row["expect"]?["addresses"] ?? "", string.Concat(question?.Addresses.Select(one => one.Value[0]) ?? []));
        });

    [Theory]
    [InlineData("anna.example.com", "with one @")]
    [InlineData("anna.müller@example.com", "before the @")]
    [InlineData("anna@example", "name@example.com")]
    public void Parse_NoAddress_SaysWhyAndDoesNotRepeatIt(string typed, string why)
    {
        string message = Assert.Throws<FormatException>(() => NoticeAddress.Parse(typed)).Message;

        Assert.Contains(why, message, StringComparison.Ordinal);
        Assert.DoesNotContain("anna", message, StringComparison.Ordinal);
    }

    [Fact]
    public void Parse_MutatedTexts_AreRefusedOrHaveAStableForm()
    {
        string?[] forms =
        [
            .. new[] { "anna.m+keys@mail.example.com", "Anna M <mailto:Anna@Bücher.example>" }
                .SelectMany(good => Mutants.OfText(good, Effort.Rounds(2000, 200_000), $"address {good}"))
                .Select(Form),
        ];

        Assert.Contains(forms, form => form is null);
        Assert.Contains(forms, form => form is not null);
        Assert.All(forms.OfType<string>(), form =>
        {
            Assert.Matches(@"\A[!-?A-~-[A-Z<>,;:""]]+@[a-z0-9.-]+\z", form);
            Assert.Equal(form, Form(form));
        });
    }

    [Fact]
    public void Parse_RandomCaseBlanksAndWrapping_GiveTheSameAddress()
    {
        Draws draws = new("wrapped addresses");
        string[] blanks = ["", " ", "\t", "\r\n", "\uFEFF", "\u00A0 "];
        string[] forms = [.. Rows("addresses").Select(row => (string?)row["form"]).OfType<string>()];
        foreach (int _ in Effort.Rounds(1000, 100_000))
        {
            string form = draws.Pick(forms);
            string mixed = string.Concat(
                ((draws.Chance(50) ? "mailto:" : "") + form).Select(c => draws.Chance(50) ? char.ToUpperInvariant(c) : c)
            );
            string padded = draws.Pick(blanks) + mixed + draws.Pick(blanks);

            Assert.Equal(form, Form(draws.Chance(50) ? $"Ann@ Müller <{padded}>{draws.Pick(blanks)}" : padded));
        }
    }

    [Fact]
    public void Parse_HalfOfASurrogatePair_IsRefused() => Assert.Null(Form("anna@ex\uD800ample.com"));

    /// <summary>.NET then encodes the lower-case text as it is, so a character may pass only if UTS 46 does no more to it.</summary>
    [Fact]
    public void Read_WithoutUnicodeData_TakesOnlyCharactersThatNeedNoMapping()
    {
        char[] taken =
        [
            .. Enumerable
                .Range(0x80, 0xFF80)
                .Select(code => (char)code)
                .Where(c => TypedAddress.Read($"a@x{c}.example", hasUnicodeData: false, out _) is not null),
        ];

        Assert.Superset(new HashSet<char>("äÖéßЖ例"), taken.ToHashSet());
        Assert.All(taken, c =>
            Assert.Equal(
                $"x{char.ToLowerInvariant(c)}.example",
                new System.Globalization.IdnMapping().GetUnicode(Form($"a@x{c}.example")![2..])
            )
        );
    }

    [Theory]
    [InlineData("de", "de")]
    [InlineData(" DE-ch\n", "de")]
    [InlineData("gsw_CH.UTF-8", "gsw")]
    public void Language_OfATagOrLocale_IsItsFirstPart(string tag, string language) =>
        Assert.Equal(language, new AddressChange { Language = tag }.Language);

    [Theory]
    [InlineData("")]
    [InlineData("German")]
    [InlineData("d\r\ne")]
    public void Language_NoTag_IsRefused(string tag) => Assert.Throws<ArgumentException>(() => new AddressChange { Language = tag });

    private static JsonNode[] Rows(string list)
    {
        Assert.NotEmpty(Scenarios[list]!.AsArray());
        return [.. Scenarios[list]!.AsArray().OfType<JsonNode>()];
    }

    private static string? Form(string typed) => NoticeAddress.TryParse(typed, out NoticeAddress? address) ? address.Value : null;

    private static NoticeAddress[]? List(JsonNode? texts) => texts?.AsArray().Select(text => NoticeAddress.Parse((string)text!)).ToArray();
}
