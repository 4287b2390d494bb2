using System.Globalization;
using System.Text.RegularExpressions;

namespace Custodian.Client.Tests.Readme;

/// <summary>
/// Every claim of the threat model's appendix must cite a test. If no test proves a claim, the page must say so with a fixed word that
/// these tests look for. Every attack that works must be among the residual risks of threat-model.md.
/// </summary>
public sealed partial class ThreatModelTests
{
    /// <summary>The index is left out. It claims nothing about attacks.</summary>
    private static readonly Passage[] s_appendix =
    [
        .. Directory
            .EnumerateFiles(Repository.PathOf("docs/threats"), "*.md")
            .Where(page => Path.GetFileName(page) != "README.md")
            .SelectMany(page => Passage.Of(File.ReadLines(page))),
    ];

    private static readonly MatchCollection s_risks = ListedRisk()
        .Matches(Repository.Read("threat-model.md").Split("\n## Residual risks\n")[1]);

    private static readonly TestsInSource s_tests = new([
        .. Directory
            .EnumerateFiles(Repository.PathOf("tests"), "*.cs", SearchOption.AllDirectories)
            .Where(f => !f.Contains("/obj/", StringComparison.Ordinal))
            .Concat(
                Directory
                    .EnumerateDirectories(Repository.PathOf("client-sdk/web"))
                    .SelectMany(workspace => Directory.EnumerateDirectories(workspace, "test"))
                    .SelectMany(tests => Directory.EnumerateFiles(tests, "*.test.ts", SearchOption.AllDirectories))
            )
            .Select(File.ReadAllText),
    ]);

    /// <summary>Each line of the gate's list has a part and a name.</summary>
    private static readonly string[][] s_gate =
    [
        .. File.ReadLines(Repository.PathOf("tests/gate.txt"))
            .Where(line => line.Length > 0 && line[0] != '#')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
    ];

    private static readonly string[] s_listed = [.. s_gate.Select(line => line[1])];

    [Fact]
    public void Citations_AllOfThem_AreOfTests()
    {
        string[] cited = [.. s_appendix.SelectMany(p => p.Citations).Distinct()];

        Assert.NotEmpty(cited);
        Assert.Empty(cited.Select(s_tests.Fault).OfType<string>());
    }

    [Fact]
    public void Passages_ThatClaim_CiteATestOrSayThatNoneShowsIt()
    {
        Assert.Contains(s_appendix, p => p.IsRow);
        Assert.Empty(s_appendix.Where(p => !p.IsLeadIn && !p.IsBorneOut).Select(p => $"{p.Section}: {p.Text}"));
    }

    [Fact]
    public void Passages_ThatCiteTests_CiteOneThatCiRuns() =>
        Assert.Empty(
            s_appendix.Where(p => p.Citations.Any() && !p.Citations.Any(test => s_tests.RunsInCi(test, s_listed))).Select(p => p.Text)
        );

    /// <summary>A new story enters only in place of another, so that CI does not grow. A class would let stories in uncounted.</summary>
    [Fact]
    public void Gate_Stories_AreListedOneByOneAndAreNoMore()
    {
        string[] stories = [.. s_gate.Where(line => line[0] is "endtoend" or "web").Select(line => line[1])];

        Assert.All(s_gate, line => Assert.Matches(@"^(client|cli|hsm|model|endtoend|web|(node|vault)(\.postgres)?)$", line[0]));
        Assert.All(stories, story => Assert.Matches("_.+_", story));
        Assert.InRange(stories.Length, 1, 74);
    }

    [Fact]
    public void Passages_OfAnAttackThatWorks_NameItsResidualRisk()
    {
        Assert.Contains(s_appendix, p => p.AdmitsAnAttack);
        Assert.Empty(s_appendix.Where(p => p.AdmitsAnAttack && !p.Risks.Any()).Select(p => $"{p.Section}: {p.Text}"));
    }

    [Fact]
    public void ResidualRisks_OfTheThreatModel_AreThoseThatTheAppendixNames()
    {
        int[] listed = [.. s_risks.Select(risk => Number(risk.Groups[1].Value))];
        IEnumerable<string> named = s_appendix.SelectMany(p => p.Risks).Concat(Details().Select(heading => heading.Split('.')[0]));

        Assert.Equal(Enumerable.Range(1, listed.Length), listed);
        Assert.Equal(listed, named.Select(Number).Distinct().Order());

        static int Number(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);
    }

    [Fact]
    public void Details_OfAResidualRisk_HaveItsNumberAndName()
    {
        Assert.NotEmpty(Details());
        Assert.Subset(s_risks.Select(risk => $"{risk.Groups[1].Value}. {risk.Groups[2].Value}").ToHashSet(), Details());
    }

    [Theory]
    [InlineData("A_Fact_Passes", null)]
    [InlineData("SomeTests.A_Fact_Passes", null)]
    [InlineData("A_Theory_Passes", null)]
    [InlineData("A_DerivedFact_Passes", null)]
    [InlineData("SomeTests", null)]
    [InlineData("A_Helper_Passes", "no test is called A_Helper_Passes")]
    [InlineData("A_SkippedFact_Passes", "no test is called A_SkippedFact_Passes")]
    [InlineData("A_FactOfAHiddenClass_Passes", "no test is called A_FactOfAHiddenClass_Passes")]
    [InlineData("OtherTests.A_Fact_Passes", "no test is called OtherTests.A_Fact_Passes")]
    [InlineData("EmptyTests", "no test is called EmptyTests")]
    [InlineData("A_Twin_Passes", "2 tests are called A_Twin_Passes: name its class too")]
    public void Fault_OfACitation_IsNoneForATestOnly(string citation, string? expected)
    {
        const string derived = "internal sealed class OddAttribute : FactAttribute\n{\n}\n";
        const string some =
            "public sealed class SomeTests\n{\n    [Fact]\n    public void A_Fact_Passes()\n\n    public void A_Helper_Passes()\n\n"
            + "    [Theory]\n    [InlineData(1)]\n    public async Task A_Theory_Passes(int i)\n\n    [Trait(\"Stage\", \"node\")]\n    [Odd(\"x\")]\n"
            + "    public void A_DerivedFact_Passes()\n\n    [Fact(Skip = \"later\")]\n    public void A_SkippedFact_Passes()\n\n"
            + "    [Fact]\n    public void A_Twin_Passes()\n";
        const string other = "public sealed class OtherTests\n{\n    [Fact]\n    public void A_Twin_Passes()\n";
        const string empty = "public sealed class EmptyTests\n{\n    public void Nothing()\n";
        const string hidden = "internal sealed class HiddenTests\n{\n    [Fact]\n    public void A_FactOfAHiddenClass_Passes()\n";

        Assert.Equal(expected, new TestsInSource([derived, some, other, empty, hidden]).Fault(citation));
    }

    [Theory]
    [InlineData("", "", "", true)]
    [InlineData("[Trait(\"Stage\", \"node\")]", "", "", false)]
    [InlineData("", "[Trait(\"Stage\", \"node\")]", "", false)]
    [InlineData("", "[Trait(\"Stage\", \"node\")]", "SomeTests", true)]
    public void RunsInCi_ClassOrMethodIsTagged_NeedsALineOfTheGate(string ofClass, string ofMethod, string listed, bool expected)
    {
        string source = $"{ofClass}\npublic sealed class SomeTests\n{{\n    [Fact]\n    {ofMethod}\n    public void A_Fact_Passes()\n";

        Assert.Equal(expected, new TestsInSource([source]).RunsInCi("A_Fact_Passes", [listed]));
    }

    [Theory]
    [InlineData("| a | b | `A_Test_Passes` |", true)]
    [InlineData("| a | b | believed |", true)]
    [InlineData("| a | b | residual risk 3 |", true)]
    [InlineData("| a | b | |", false)]
    [InlineData("| a | `custodian verify` | `CKA_ID` |", false)]
    public void Passage_OfARow_IsBorneOutByACitationOrTheWord(string row, bool expected) =>
        Assert.Equal(
            expected,
            Assert
                .Single(
                    Passage.Of(["# Page", "Before.", "", "## Section", "", "What follows:", "", "| x | y | z |", "|---|---|---|", row]),
                    p => !p.IsLeadIn
                )
                .IsBorneOut
        );

    /// <summary>The headings of the sections about one residual risk, such as "9. SoftHSM".</summary>
    private static HashSet<string> Details() => [.. s_appendix.Select(p => p.Section).Where(heading => char.IsAsciiDigit(heading[0]))];

    /// <summary>The number of a risk, and its name in bold.</summary>
    [GeneratedRegex(@"^(\d+)\. \*\*(.+?)\.?\*\*", RegexOptions.Multiline)]
    private static partial Regex ListedRisk();

    /// <summary>A table row, a paragraph or a list item. Text before the first section is about the page itself.</summary>
    private sealed partial record Passage(string Section, string Text)
    {
        internal bool IsRow => Text.StartsWith('|');

        /// <summary>Whether the text only introduces the next passage.</summary>
        internal bool IsLeadIn => Text.EndsWith(':');

        internal IEnumerable<string> Citations => CitedTest().Matches(Text).Select(m => m.Groups[1].Value);

        internal IEnumerable<string> Risks => NamedRisk().Matches(Text).Select(m => m.Groups[1].Value);

        internal bool IsBorneOut => Citations.Any() || Risks.Any() || Believed().IsMatch(Text);

        internal bool AdmitsAnAttack => Admission().IsMatch(Text);

        internal static List<Passage> Of(IEnumerable<string> lines)
        {
            List<Passage> passages = [];
            (string? section, bool isFenced, bool isOpen) = (null, false, false);
            foreach (string line in lines)
            {
                isFenced ^= line.StartsWith("```", StringComparison.Ordinal);
                if (line.StartsWith("##", StringComparison.Ordinal))
                {
                    section = line.TrimStart('#', ' ');
                }

                if (line.StartsWith("|---", StringComparison.Ordinal))
                {
                    passages.RemoveAt(passages.Count - 1);
                }
                else if (isFenced || section is null || line.Length == 0 || line[0] == '#' || line == "```")
                {
                    isOpen = false;
                }
                else if (isOpen && line[0] != '|' && !Item().IsMatch(line))
                {
                    passages[^1] = passages[^1] with { Text = $"{passages[^1].Text} {line.Trim()}" };
                }
                else
                {
                    passages.Add(new Passage(section, line));
                    isOpen = true;
                }
            }

            return passages;
        }

        /// <summary>A citation in backticks: Operation_Condition_Outcome, with or without its class, or a class of tests.</summary>
        [GeneratedRegex(@"`((?:\w+Tests\.)?[A-Z]\w*[a-z]\w*(?:_\w+)+|[A-Z]\w*Tests)`")]
        private static partial Regex CitedTest();

        [GeneratedRegex(@"\bresidual risk (\d+)")]
        private static partial Regex NamedRisk();

        [GeneratedRegex(@"\bbelieved\b", RegexOptions.IgnoreCase)]
        private static partial Regex Believed();

        [GeneratedRegex(@"\*\*Not (stopped|noticed)|\| Nothing\b")]
        private static partial Regex Admission();

        [GeneratedRegex(@"^(-|\d+\.) ")]
        private static partial Regex Item();
    }
}
